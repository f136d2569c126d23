#include "app/input/input_options.h"

#include <cstdio>

namespace maqueta::app {

base::Result<InputOptions> inputOptions(const Arguments& arguments) {
    InputOptions options{.targetNamespace = arguments.value("--target-namespace").value_or(""),
                         .values = arguments.values("--values"),
                         .set = arguments.values("--set"),
                         .apiVersions = arguments.values("--api-versions"),
                         .enableHelm = arguments.has("--enable-helm"),
                         .outputs = arguments.outputs()};
    if (const auto named = arguments.value("--kubernetes-version")) {
        const auto version = api::chosenVersion(*named);
        if (!version) return base::Error{"--kubernetes-version: " + version.error().message};
        options.version = *version;
    }
    return options;
}

int printHelpWithInput(const char* help) {
    constexpr const char* ofInput = R"(
Manifests come from a file, a folder, a Helm chart (also a .tgz) or a kustomization. Without a
window, - is standard input.

  --target-namespace NAME  the namespace for objects that name none; it is created if missing
  --values FILE            a values file for a chart; can be repeated
  --set KEY=VALUE          a value for a chart, which overrides the files; can be repeated
  --api-versions VERSION   a further API version that a chart sees; can be repeated
  --enable-helm            let a kustomization run helm, which may download charts
  --kubernetes-version V   of a new cluster, %s to %s (default: the newest). A dump has its own
)";
    std::fputs(help, stdout);
    std::printf(ofInput, api::oldestVersion.text().c_str(), api::newestVersion.text().c_str());
    return success;
}

} // namespace maqueta::app

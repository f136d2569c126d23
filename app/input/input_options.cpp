#include "app/input/input_options.h"

#include <cstdio>

namespace maqueta::app {

InputOptions inputOptions(const Arguments& arguments) {
    return {.targetNamespace = arguments.value("--target-namespace").value_or(""),
            .values = arguments.values("--values"),
            .set = arguments.values("--set"),
            .apiVersions = arguments.values("--api-versions"),
            .enableHelm = arguments.has("--enable-helm")};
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
)";
    std::printf("%s%s", help, ofInput);
    return success;
}

} // namespace maqueta::app

// `maqueta import` makes a simulation file from a real cluster.
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/console/output.h"
#include "app/console/own_inputs.h"
#include "app/console/progress_line.h"
#include "app/import/cluster_import.h"
#include "app/import/context.h"
#include "app/import/dump_files.h"
#include "app/input/manifests.h"
#include "app/storage/document_file.h"
#include "document/origin.h"

namespace maqueta::app {
namespace {

constexpr const char* importHelp = R"(Usage: maqueta import DUMP... --out FILE
       maqueta import --context NAME --out FILE

Creates a simulation file that starts from the state of a real cluster. Open it in the window, or
pass it to `maqueta whatif`. The simulation is a copy, so the real cluster never changes.

  DUMP             a file, a folder, a zip or tar, or - for standard input, that contains one of:
                     the output of `kubectl get --all-namespaces` with `-o json` or `-o yaml`
                     the output of `kubectl cluster-info dump --all-namespaces`
                     a must-gather, a support bundle or Sonobuoy results
                     a snapshot of a real etcd, from `etcdctl snapshot save`, or its data folder
                   Files are recognised by content, and may be packed with gzip, xz or zstd.
                   The limits are 1 GiB unpacked and 500,000 objects
  --context NAME   read the cluster of this kubeconfig context with your own kubectl
  --out FILE       the simulation file to write, such as production.maqueta
  --kubernetes-version V
                   simulate this version instead of the cluster's own

The values of Secrets are dropped as they are read. ConfigMaps and the environment variables of
containers are kept. Anything that is missing or assumed is listed on standard error.

--context runs the following command, without the kinds that the cluster lacks, and further ones for
the Gateway API and for MutatingAdmissionPolicies. You can also run it yourself and import
its output:

  %s

Exit status: 0 success, 1 no node was found or a file could not be read or written, 2 wrong usage.
)";

void printOriginList(const char* label, const std::vector<base::Sentence>& sentences) {
    for (const base::Sentence& sentence : sentences)
        print(stderr, "%s: %s\n", label, oneLine(sentence.text()).c_str());
}

int importInto(const ClusterSource& source, const std::string& out) {
    std::optional<ProgressLine> line(std::in_place, "importing " + source.name());
    // Asking for the processor time costs more than reading a small object.
    const auto half = [&line, last = -1](int from) {
        return [&line, last, from](double done) mutable {
            const int percent = from + static_cast<int>(done * 50);
            if (std::exchange(last, percent) != percent)
                line->count(static_cast<std::size_t>(percent), 100);
            return true;
        };
    };
    auto reading = readCluster(source, half(0));
    if (!reading) return complain(reading.error(), workFailed);
    if (const base::Status kept = checkInputsStay({out}, reading->files); !kept)
        return complainUsage("import", kept.error().message);
    base::Warnings warnings = reading->warnings;
    warnings.insert(warnings.end(), reading->flaws.begin(), reading->flaws.end());
    const auto document = documentOfCluster(*std::move(reading), source, half(50));
    line.reset();
    if (!document) return complain(document.error(), workFailed);
    if (const base::Status saved = saveDocument(*document, out); !saved)
        return complain(saved.error(), workFailed);
    const document::Origin& origin = *document->origin;
    printWarnings(warnings);
    printOriginList("skipped", origin.skipped);
    printOriginList("assumed", origin.assumed);
    printOriginList("not modelled", origin.notModelled);
    const base::Sentence found{"{nodes} {nodes|node|nodes}, {pods} {pods|pod|pods}, {workloads} "
                               "{workloads|workload|workloads}",
                               {{"nodes", std::to_string(origin.nodes)},
                                {"pods", std::to_string(origin.pods)},
                                {"workloads", std::to_string(origin.workloads)}}};
    print(stdout, "%s: %s%s%s\n", oneLine(out).c_str(), found.text().c_str(),
          origin.version.empty() ? "" : ", from Kubernetes ", origin.version.c_str());
    return success;
}

} // namespace

int importCommand(const std::vector<std::string>& words) {
    const auto arguments = Arguments::parse(
        words, {outputOption("--out"), {"--context"}, {"--kubernetes-version"}, {"--help", false}});
    if (!arguments) return complainUsage("import", arguments.error().message);
    if (arguments->has("--help")) {
        print(stdout, importHelp, contextCommand("NAME").c_str());
        return success;
    }
    const auto options = inputOptions(*arguments);
    if (!options) return complainUsage("import", options.error().message);
    const ClusterSource source{arguments->positional(), arguments->value("--context").value_or(""),
                               options->version};
    if (source.paths.empty() == source.context.empty())
        return complainUsage("import", "name either a DUMP or --context NAME");
    const std::string out = arguments->value("--out").value_or("");
    if (out.empty()) return complainUsage("import", "--out FILE is missing");
    return importInto(source, out);
}

} // namespace maqueta::app

// A side file adds, hides or names calls and groups in a figure. The manual has its format.
#pragma once

#include "application/graph.h"
#include "base/result.h"

namespace maqueta::application {

// The label by which its groups reach the layout.
inline constexpr const char* sideGroupLabel = "maqueta.dev/group";
inline constexpr std::size_t largestSideFile = 256 << 10; // bytes

// Objects are named as NAME, NAMESPACE/NAME, KIND/NAME or KIND/NAMESPACE/NAME.
struct SideFile {
    struct Call {
        std::string from, to, label;
        bool hide = false;
        bool external = false; // An end that is no object gets a box.
    };
    std::vector<Call> calls;
    std::vector<std::string> hidden;
    std::vector<std::pair<std::string, std::string>> members; // A group and one of its objects.
};

// Also refuses names that the graph does not have.
base::Result<SideFile> readSideFile(std::string_view text, const std::string& path,
                                    const Graph& graph);

void applySideFile(const SideFile& file, Graph& graph);

} // namespace maqueta::application

// Work for Session::ask(), which runs it on the cluster's thread.
#pragma once

#include "app/session/cluster_thread.h"
#include "manifest/review.h"
#include "views/export/picture_export.h"

namespace maqueta::app {

// What would become of these manifests. A file that could not be read is a refusal.
manifest::Review reviewOf(const base::Result<std::vector<manifest::ManifestObject>>& manifests,
                          const base::Warnings& warnings, const Player& player);

// What leaves the window as a picture or as text.
std::shared_ptr<const views::ExportSource> exportSourceOf(ClusterThread& thread);

} // namespace maqueta::app

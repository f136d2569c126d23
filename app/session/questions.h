// Work for Session::ask(), which runs it on the cluster's thread.
#pragma once

#include "app/session/cluster_thread.h"
#include "manifest/review.h"
#include "views/export/picture_export.h"

namespace maqueta::app {

// Predicts what applying the manifests would do. An unreadable file is reported as a refusal. A
// design is adapted as app/picture/design.h says.
manifest::Review reviewOf(const base::Result<std::vector<manifest::ManifestObject>>& manifests,
                          const base::Warnings& warnings, bool isDesign, const Player& player);

// Returns the displayed moment without its document.
std::shared_ptr<views::ExportSource> clipboardSourceOf(ClusterThread& thread);
// Collects the data for exporting the displayed moment as a picture or as text.
std::shared_ptr<const views::ExportSource> exportSourceOf(ClusterThread& thread);

} // namespace maqueta::app

// The window makes the views that all features share, and hands each moment to them and to the
// features. It decides nothing about clusters.
#pragma once

#include "app/window/actions/acts.h"
#include "app/window/feature.h"
#include "app/window/files/document_files.h"
#include "app/window/panels/compare_pane.h"
#include "app/window/panels/dock_pages.h"
#include "app/window/preferences/preferences.h"
#include "views/canvas/canvas_view.h"
#include "views/inspector/inspector.h"
#include "views/lessons/question_bar.h"
#include "views/palette/palette_view.h"
#include "views/timeline/run_strip.h"
#include "views/timeline/timeline_bar.h"

namespace maqueta::app {

class MainWindow : public QMainWindow {
    Q_OBJECT

public:
    // Opens the file, or the default cluster when there is none. Manifests get an empty cluster.
    MainWindow(Preferences& preferences, const QString& file,
               api::Version version = api::newestVersion);
    ~MainWindow() override;

    // Opens them as if they were dropped, once the first cluster stands.
    void openAfterStart(const QStringList& paths);

    Session& session() { return session_; }
    const ActionRegistry& registry() const { return *workspace_.registry; }
    views::CanvasView* canvas() const { return workspace_.canvas; }
    views::TimelineBar* timeline() const { return workspace_.timeline; }
    views::PaletteView* palette() const { return workspace_.palette; }
    views::CaptionStrip* captionStrip() const { return workspace_.caption; }
    views::Dock* dock() const { return workspace_.dock; }

protected:
    void closeEvent(QCloseEvent* event) override;
    void changeEvent(QEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool eventFilter(QObject* watched, QEvent* event) override;

private:
    void compose();
    std::vector<Action> actionTable() const;
    void makeActions();
    void showMoment();
    void showProgress(const std::optional<RunInfo>& run);
    bool pressEnter(QObject* watched, const QKeyEvent& pressed);

    Session session_;
    Workspace workspace_;
    views::RunStrip* running_ = nullptr;
    std::function<void()> takeOffer_; // For the button behind the caption.
    qint64 spacePressed_ = 0;
};

} // namespace maqueta::app

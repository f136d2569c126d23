// What the canvas shows: which of the four views, of which namespace, how large and how arranged.
#pragma once

#include "app/window/feature.h"
#include "views/canvas/arrange.h"
#include "views/canvas/store/store_tool.h"

namespace maqueta::app {

class ViewCommands final : public Feature {
    Q_OBJECT

public:
    explicit ViewCommands(Workspace& workspace);

    void setSubject(cluster::Subject subject);
    void show(cluster::Subject subject); // Also gives the canvas the focus.
    // The open store has no network, so it closes until the cut is made.
    void beginCut(const QStringList& oneSide = {});
    bool draws(const std::string& kind) const;
    void setNamespace(const QString& ns); // An empty one stands for all.

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    void prepare(const Moment& moment, Display& display) override;
    void setMoment(const Moment& moment) override;

private:
    void followRequest(const views::Frame& frame);
    void showByKey(cluster::Subject subject);
    void applyScope();
    void applyStoreQuery();
    void applyWorker();
    bool isNode(const Part& part) const;
    void arrange(views::Arrangement how, const QString& label = {});
    void moveCards(std::vector<CardPlace> places);
    void fillNamespaces(QMenu& menu);
    void fillLabels(QMenu& menu);

    views::StoreTool* store_;
    std::string worker_;
    std::optional<std::string> askedWorker_; // The session has been told of it.
    bool reopensStore_ = false;
    cluster::PictureScope scope_;
    bool messages_ = false;                   // Every message is drawn, also outside of a lesson.
    sim::Time followed_ = sim::Time::never(); // the beginning of the request that was shown last
    std::optional<cluster::Subject> beforeRequest_;
};

} // namespace maqueta::app

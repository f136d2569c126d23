// People edit objects and arrange the canvas, and they undo and redo that.
#include "app/platform/files.h"
#include "app/playback/player.h"
#include "app/session/session.h"
#include "document/manifests.h"
#include "views/style/trace_words.h"

#include <QScopeGuard>

namespace maqueta::app {

void Session::showAtOnce() {
    pacer_.noteChange();
    publish();
    inspectAgain();
}

void Session::tellEditAnswers(bool giveUp) {
    const std::vector<views::EditAnswer> answers = player_->actions().takeEditAnswers(giveUp);
    if (!answers.empty()) showAtOnce();
    for (const views::EditAnswer& one : answers) Q_EMIT editAnswered(one);
}

void Session::edit(cluster::EditObjects what) {
    ++editsToShow_;
    post([this, what = std::move(what)]() mutable {
        const auto shown = qScopeGuard([this] { --editsToShow_; });
        if (!player_) {
            Q_EMIT editAnswered({.message = tr("No cluster is open.")});
            return;
        }
        answer(player_->actions().edit(std::move(what)));
        tellEditAnswers();
    });
}

void Session::setBuilding(bool building) {
    post([this, building] {
        if (std::exchange(building_, building) == building || !player_) return;
        player_->setBuilding(building);
        dirty_ = true;
    });
}

void Session::moveCards(std::vector<CardPlace> cards) {
    post([this, cards = std::move(cards)] {
        if (player_) player_->editor().moveCards(cards), dirty_ = true;
    });
}

void Session::keepPlaces(std::map<std::string, diagram::Point> places) {
    post([this, places = std::move(places)] {
        if (player_) player_->editor().keepPlaces(places), dirty_ = true;
    });
}

void Session::setNotes(std::vector<diagram::Note> notes, const QString& what) {
    post([this, notes = std::move(notes), what]() mutable {
        if (player_) answer(player_->editor().setNotes(std::move(notes), what));
    });
}

void Session::setGroupBy(std::string label) {
    post([this, label = std::move(label)] {
        if (player_) player_->editor().setGroupBy(label), dirty_ = true;
    });
}

void Session::setFleetLabels(diagram::FleetLabels labels) {
    post([this, labels = std::move(labels)] {
        if (player_) player_->editor().setFleetLabels(labels), dirty_ = true;
    });
}

void Session::actTogether(std::vector<cluster::Intervention> acts) {
    post([this, acts = std::move(acts), at = displayed()]() mutable {
        if (player_)
            answer(
                player_->actions().actTogether(std::move(acts), at.value_or(player_->displayed())));
    });
}

void Session::undo() {
    post([this] {
        if (player_) answer(player_->actions().undo()), showAtOnce();
    });
}

void Session::redo() {
    post([this] {
        if (player_) answer(player_->actions().redo()), showAtOnce();
    });
}

void Session::undoTo(std::size_t done) {
    post([this, done] {
        if (player_) answer(player_->actions().undoTo(done)), showAtOnce();
    });
}

void Session::saveManifests(const QString& path) {
    post([this, path] {
        if (!player_) return;
        const manifest::ClusterYaml yaml = document::manifestsOf(player_->history());
        if (yaml.text.empty()) {
            Q_EMIT saveFailed(path, tr("Nothing is deployed, so there are no manifests to save."));
            return;
        }
        if (const base::Status status = platform::replaceFile(path.toStdString(), yaml.text);
            !status) {
            Q_EMIT saveFailed(path, views::errorText(status.error()));
            return;
        }
        Q_EMIT manifestsSaved(path);
        QStringList leftOut;
        for (const std::string& object : yaml.leftOut) leftOut << QString::fromStdString(object);
        if (!leftOut.isEmpty())
            Q_EMIT refused(tr("These are left out, because a picture did not hold their values: %1")
                               .arg(leftOut.join(QStringLiteral(", "))));
    });
}

} // namespace maqueta::app

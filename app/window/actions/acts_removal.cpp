// What is asked before a machine is taken away.
#include "app/window/actions/acts.h"
#include "app/window/dialogs/popover.h"
#include "views/style/as_is.h"
#include "views/style/trace_words.h"

#include <QCheckBox>

namespace maqueta::app {

void Acts::askRemoval(const QString& machine, QPoint at) {
    const auto now = picture();
    if (!now) return;
    const std::string name = machine.toStdString();
    auto* form = new Popover(tr("Remove %1?").arg(machine), tr("Remove"), window_);
    auto* force = new QCheckBox(tr("By force: etcd is not asked"), form);
    auto* course = new QLabel(form);
    auto* warning = new QLabel(form);
    warning->setObjectName(QStringLiteral("wrong"));
    for (QLabel* label : {course, warning}) {
        label->setWordWrap(true);
        label->setMinimumWidth(340);
        form->form()->addRow(label);
    }
    form->form()->addRow(force);
    const auto tell = [=] {
        const bool forced = force->isChecked();
        course->setText(forced ? tr("The machine is pulled out with its disk. Its member is missed "
                                    "until the others take it out of etcd.")
                               : tr("First its etcd member leaves, and the others must agree. Then "
                                    "the machine goes, with its disk."));
        const auto said = cluster::warningBefore(*now, cluster::RemoveMachine{name, forced});
        warning->setText(said ? views::shownAsIs(views::sentenceText(*said)) : QString());
        warning->setVisible(said.has_value());
        form->fitForm();
    };
    connect(force, &QCheckBox::toggled, form, tell);
    tell();
    form->onDone([=, this] {
        // Said above already; by force it can be done all the same.
        if (!force->isChecked() && cluster::whyItStays(*now, name))
            return tr("Etcd does not agree. By force it goes all the same.");
        act(cluster::RemoveMachine{name, force->isChecked()});
        return QString();
    });
    form->openAt(at);
}

} // namespace maqueta::app

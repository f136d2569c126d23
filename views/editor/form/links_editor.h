// Lists the object's outgoing edges of one type, and broken references with their fixes. It adds
// and removes an edge as an arrow on the board does.
#pragma once

#include "views/editor/form/field_editor.h"

namespace maqueta::application {
struct Wire;
}

namespace maqueta::views::form {

class LinksEditor final : public FieldEditor {
public:
    explicit LinksEditor(const Setting& setting);

private:
    struct Link {
        application::ObjectId to;
        QString name = {};
        QString remark = {};
        bool wrong = false;
        bool previewed = false;
        friend bool operator==(const Link&, const Link&) = default;
    };
    struct Trouble {
        QString message;
        QString remedy = {};
        cluster::EditObjects act = {};
        friend bool operator==(const Trouble&, const Trouble&) = default;
    };

    void display(const Json& shown) override;
    std::vector<Link> linksIn(const application::Graph& graph) const;
    std::vector<Link> previewedLinks(const std::vector<Link>& present) const;
    std::vector<Trouble> troubles() const;
    QWidget* makeLink(const Link& link);
    QWidget* makeTrouble(const Trouble& trouble);
    void offerTargets();
    void carryOut(const application::Wire& wire);

    QToolButton* add_;
    std::vector<Link> links_;
    std::vector<Trouble> troubles_;
    QList<QWidget*> lines_;
};

} // namespace maqueta::views::form

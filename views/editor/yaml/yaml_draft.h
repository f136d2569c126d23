// A draft is what a person has typed over an object. These functions say what it asks of the API,
// and at which lines the parser and the API find fault with it.
#pragma once

#include "acts/edit_objects.h"
#include "application/object_id.h"
#include "views/editor/edit_answer.h"

#include <QCoreApplication>
#include <QString>
#include <QVector>

#include <map>
#include <vector>

namespace maqueta::views {

struct YamlRemark {
    int line = -1; // Lines count from 0, and -1 means the text as a whole.
    QString says = {};
    bool wrong = true; // If false, a hint that does not prevent applying.
};

struct YamlVerdict {
    cluster::EditObjects act = {}; // Has no edits when the text is wrong or unchanged.
    std::vector<application::ObjectId> ids = {}; // Each edit has an id, and a table of its lines.
    std::vector<base::Places> lines = {};
    QVector<YamlRemark> remarks = {};
};

struct YamlDraft {
    Q_DECLARE_TR_FUNCTIONS(YamlDraft)

public:
    application::ObjectId id = {};
    QString began = {}; // The person began with this text, so only what differs from it is sent.
    QString text = {};
    int caret = 0;
    // Objects that the API accepted while the user kept typing. The next edit builds on them.
    std::map<application::ObjectId, base::Json> taken = {};
    QVector<YamlRemark> refusal = {}; // Shown until the text changes.

    // Every document of another kind, namespace or name makes a new object, as `kubectl create`
    // does. So does the draft's own when its object has gone.
    YamlVerdict judge(bool objectExists) const;
    // Notes that the API took the edits of `sent`, or why it refused them.
    void hear(const YamlVerdict& sent, const EditAnswer& answer);
};

} // namespace maqueta::views

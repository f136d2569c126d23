// The page shows the files of one container as a tree, and the text of the chosen one. It asks for
// the folders that are open, and keeps them open while time moves.
#pragma once

#include "document/typed_text.h"
#include "views/files/file_facts.h"
#include "views/style/colours.h"

#include <QComboBox>
#include <QLabel>
#include <QPlainTextEdit>
#include <QSplitter>
#include <QToolButton>
#include <QTreeWidget>

namespace maqueta::views {

class FilesPage : public QWidget {
    Q_OBJECT

public:
    explicit FilesPage(QWidget* parent = nullptr);

    void setPod(const ObjectReference& pod, const QString& firstFolder = "/");
    const ObjectReference& pod() const { return request_.pod; }
    void setFacts(const FileFacts& facts);
    document::TypedTexts typedTexts() const { return {drafts_.begin(), drafts_.end()}; }
    void forgetTypedTexts() { drafts_.clear(); }

Q_SIGNALS:
    // A hidden page requests nothing.
    void wished(const maqueta::views::FilesRequest& request);
    void saveWanted(const QString& path, const QString& text);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeReader();
    void retranslate();
    void begin(const QString& container);
    void ask();
    QString draftKey() const { return request_.pod.name + facts_.chosen; }
    void showFacts();
    void fill(QTreeWidgetItem& parent, const std::vector<FileRow>& rows);
    void dress(QTreeWidgetItem& item, const FileRow& row) const;

    FilesRequest request_;
    QString firstFolder_;
    FileFacts facts_;
    QMap<QString, document::TypedText> drafts_; // Unsaved texts, by draftKey().
    QSplitter* halves_;
    QTreeWidget* tree_;
    QComboBox* container_;
    QLabel* title_;
    QLabel* lifetime_;
    QLabel* remark_;
    QToolButton* reveal_;
    QToolButton* save_;
    QPlainTextEdit* text_;
};

} // namespace maqueta::views

// Before a picture leaves the window: in which format, what of the cluster, and how it is drawn,
// with a preview of just that. What was chosen last is chosen the next time.
//
// It shows the moment at which it was opened, whatever the film does meanwhile.
#pragma once

#include "app/window/dialogs/export_fields.h"
#include "app/window/dialogs/export_preview.h"
#include "app/window/figure/corrections_bar.h"

#include <QDialog>
#include <QPushButton>
#include <QTimer>

namespace maqueta::app {

class ExportDialog : public QDialog {
    Q_OBJECT

public:
    ExportDialog(Preferences& preferences, Session& session, ExportScene scene, QWidget* parent);

    views::PictureFormat format() const { return fields_->format(); }
    views::PictureOptions options() const;
    FilmOptions film() const { return fields_->film(); }
    bool wantsLesson() const { return fields_->wantsLesson(); }

    const FigureTitles& titles() const { return fields_->titles(); }
    application::SideFile corrections() const { return fields_->applicationFigure().corrections(); }

    void accept() override;

Q_SIGNALS:
    void copyWanted();
    void saveWanted(); // The simulation, with its corrections.

protected:
    void resizeEvent(QResizeEvent* event) override;

private:
    QWidget* makeButtons();
    void connectFields();
    void connectCorrections();
    void connectSaving(Session& session);
    void takeCorrection();
    void keepCorrections();
    void showDocumentsFigure();
    void saveSideFile();
    void showPreview();

    const std::shared_ptr<const views::ExportSource> source_;
    ExportFields* fields_;
    ExportPreview* preview_;
    CorrectionsBar* corrections_;
    QPushButton* copy_ = nullptr;
    // What corrections() was when it last agreed with the document. Empty while fields are filled
    // in.
    std::optional<application::SideFile> kept_;
    QTimer later_; // a preview is drawn once nothing changes any more
};

} // namespace maqueta::app

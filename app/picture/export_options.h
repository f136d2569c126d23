// What `maqueta export` was asked for, from its command line.
#pragma once

#include "app/console/arguments.h"
#include "app/picture/film.h"
#include "app/playback/charts/chart_maker.h"
#include "picture/picture.h"
#include "views/export/picture_format.h"
#include "views/export/picture_options.h"

#include <string>
#include <vector>

namespace maqueta::app {

struct ExportWish {
    QString path;
    views::PictureFormat format{};
    views::PictureOptions options;
    FilmOptions film;
    std::vector<std::string> only;     // names of machines, NAMESPACE/NAME of pods
    std::optional<views::Theme> theme; // Without one a web page follows the reader's system.
    std::string language = "en";
    std::optional<std::string> sideFile;
    std::optional<std::string>
        lose;                 // The machine that loses its power, or "worker" for the busiest.
    bool drawsFolder = false; // An object that the cluster refuses is then only a warning.
    bool strict = false;      // A correction that matches nothing is an error.
    std::optional<ChartChoice> chart; // It is written in place of a picture.
    QString chartTitle;

    // The options of the application's figure, be it a still or a live one. Null without either.
    views::FigureOptions* applicationFigure() {
        if (options.isPaperBoard()) return &*options.figure;
        return options.liveFigure ? &*options.liveFigure : nullptr;
    }
    bool plays() const {
        return film.wholeStory || views::infoOf(format).nature == views::Nature::Film;
    }
};

// Its words taken apart; an error is a wrong usage, here and below.
base::Result<Arguments> exportArguments(const std::vector<std::string>& words);
base::Result<ExportWish> exportWish(const Arguments& arguments);

// The parts of those names.
base::Result<QVector<views::Part>> partsCalled(const std::vector<std::string>& names,
                                               const cluster::Picture& picture);

} // namespace maqueta::app

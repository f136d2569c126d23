# The views: Qt Widgets that observe and ask. They link the layers that they draw, and never app.
file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${CMAKE_CURRENT_SOURCE_DIR}/*.cpp ${CMAKE_CURRENT_SOURCE_DIR}/*.h)
add_library(maqueta_views STATIC ${sources})
set_target_properties(maqueta_views PROPERTIES AUTOMOC ON)
target_include_directories(maqueta_views PUBLIC ${CMAKE_SOURCE_DIR})
# The model has members called emit and slots: those words are left to it.
target_compile_definitions(maqueta_views PUBLIC QT_NO_KEYWORDS)
# Most of a frame's time goes by in Qt: more optimization only takes time to compile. So it is for the window.
target_compile_options(maqueta_views PRIVATE $<$<CONFIG:Release>:-O1>)
maqueta_embed(maqueta_views maqueta::views webPageFiles ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.css
    ${CMAKE_CURRENT_SOURCE_DIR}/export/web/page.js)
# GIF is left out where libgif is not there; whoever asks for one is told.
find_package(GIF QUIET)
if(GIF_FOUND)
    target_link_libraries(maqueta_views PRIVATE GIF::GIF)
    set_source_files_properties(export/gif.cpp PROPERTIES COMPILE_DEFINITIONS MAQUETA_GIF)
endif()
# So is video, where FFmpeg's libraries are not there.
pkg_check_modules(FFMPEG QUIET IMPORTED_TARGET libavcodec libavformat libavutil libswscale)
if(FFMPEG_FOUND)
    target_link_libraries(maqueta_views PRIVATE PkgConfig::FFMPEG)
    set_source_files_properties(export/video.cpp PROPERTIES COMPILE_DEFINITIONS MAQUETA_VIDEO)
endif()
pkg_check_modules(VTERM REQUIRED IMPORTED_TARGET vterm)
target_link_libraries(maqueta_views PUBLIC PkgConfig::VTERM)
target_link_libraries(maqueta_views PUBLIC maqueta_options Qt6::Widgets Qt6::Svg Qt6::Charts maqueta_lessons maqueta_document maqueta_diagram maqueta_application maqueta_cluster)
maqueta_precompiled(maqueta_views maqueta_views <QtWidgets> <nlohmann/json.hpp> <cluster/picture/picture.h> <cluster/trace/trace.h>)

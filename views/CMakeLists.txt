# The views: Qt Widgets that observe and ask.
set(CMAKE_AUTOMOC ON)
set(precompiled ${window_headers})

# It also draws the shell inside a pod, so every build needs it.
pkg_check_modules(VTERM REQUIRED IMPORTED_TARGET GLOBAL vterm)
maqueta_library(canvas light canvas style USES maqueta_model maqueta_qt Qt6::Widgets Qt6::Svg)
maqueta_library(views none . EXCEPT "^(canvas|style|left_out)/" "^export/(gif|video|video_loader)[.]cpp"
    USES maqueta_canvas Qt6::Charts PkgConfig::VTERM)
# The canvas has buttons and tooltips of the other views.
target_link_libraries(maqueta_canvas PUBLIC maqueta_views)
maqueta_embed(maqueta_views maqueta::views webPageFiles export/web/page.css export/web/page.js)

if(MAQUETA_GIF)
    find_package(GIF REQUIRED GLOBAL)
    # It reads every pixel of a film, so it is optimized with the canvas.
    target_sources(maqueta_canvas PRIVATE export/gif.cpp)
    target_link_libraries(maqueta_canvas PRIVATE GIF::GIF)
else()
    target_sources(maqueta_views PRIVATE left_out/gif.cpp)
endif()
if(MAQUETA_VIDEO)
    pkg_check_modules(FFMPEG REQUIRED IMPORTED_TARGET GLOBAL libavcodec libavformat libavutil libswscale)
endif()
if(MAQUETA_VIDEO AND LINUX)
    add_library(maqueta_video MODULE export/video.cpp)
    target_link_libraries(maqueta_video PRIVATE maqueta_options maqueta_qt Qt6::Gui PkgConfig::FFMPEG)
    set_target_properties(maqueta_video PROPERTIES PREFIX "" OUTPUT_NAME video CXX_VISIBILITY_PRESET hidden
        LIBRARY_OUTPUT_DIRECTORY ${CMAKE_BINARY_DIR}/lib/maqueta)
    add_dependencies(maqueta_views maqueta_video)
    target_sources(maqueta_views PRIVATE export/video_loader.cpp)
    install(TARGETS maqueta_video LIBRARY DESTINATION lib/maqueta)
elseif(MAQUETA_VIDEO)
    target_sources(maqueta_views PRIVATE export/video.cpp)
    target_link_libraries(maqueta_views PUBLIC PkgConfig::FFMPEG)
else()
    target_sources(maqueta_views PRIVATE left_out/video.cpp)
endif()

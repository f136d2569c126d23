# These give the programs for Windows their icon, their version and their manifest.
set(icon ${CMAKE_SOURCE_DIR}/resources/icons/org.maqueta.Maqueta.svg)
set(sizes 16 20 24 32 40 48 64 256)
foreach(size IN LISTS sizes)
    list(APPEND draw COMMAND rsvg-convert --width ${size} --height ${size} --output ${size}.png ${icon})
endforeach()
list(TRANSFORM sizes APPEND .png)
list(TRANSFORM sizes PREPEND --raw= AT -1)
add_custom_command(OUTPUT maqueta.ico ${draw} COMMAND icotool --create --output maqueta.ico ${sizes} DEPENDS ${icon})

configure_file(maqueta.rc.in maqueta.rc @ONLY)
add_library(maqueta_windows_resources OBJECT ${CMAKE_CURRENT_BINARY_DIR}/maqueta.rc)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/maqueta.rc PROPERTIES
    OBJECT_DEPENDS "${CMAKE_CURRENT_BINARY_DIR}/maqueta.ico;${CMAKE_CURRENT_SOURCE_DIR}/maqueta.manifest")

# MinGW calls main() itself, so Qt's entry point is not needed.
set_target_properties(maqueta PROPERTIES WIN32_EXECUTABLE ON qt_no_entrypoint ON)
target_link_libraries(maqueta PRIVATE maqueta_windows_resources)
if(MAQUETA_GUI)
    qt_add_resources(maqueta qt_conf PREFIX /qt/etc FILES qt.conf)
    qt_import_plugins(maqueta INCLUDE Qt6::QOffscreenIntegrationPlugin EXCLUDE Qt6::QGifPlugin Qt6::QICOPlugin
        EXCLUDE_BY_TYPE styles)
endif()

add_executable(maqueta_launcher ${CMAKE_SOURCE_DIR}/app/platform/launcher/main.cpp)
set_target_properties(maqueta_launcher PROPERTIES OUTPUT_NAME maqueta SUFFIX .com ARCHIVE_OUTPUT_NAME launcher)
target_include_directories(maqueta_launcher PRIVATE ${CMAKE_SOURCE_DIR})
target_link_libraries(maqueta_launcher PRIVATE maqueta_options maqueta_windows_resources)

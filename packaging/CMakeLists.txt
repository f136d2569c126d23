if(WIN32)
    add_subdirectory(windows)
    return()
endif()

# Where an installed Maqueta lives: cmake --install build/package --prefix ...
include(GNUInstallDirs)

if(TARGET maqueta)
    install(TARGETS maqueta RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
    install(CODE "execute_process(COMMAND_ERROR_IS_FATAL ANY COMMAND sh \"${CMAKE_CURRENT_SOURCE_DIR}/man_page.sh\"
        \"$<TARGET_FILE:maqueta>\" \"${CMAKE_CURRENT_BINARY_DIR}/maqueta.1\")")
    install(FILES ${CMAKE_CURRENT_BINARY_DIR}/maqueta.1 DESTINATION ${CMAKE_INSTALL_MANDIR}/man1)
endif()
# The terminal's kubectl, if deb.sh has brought it. /usr/bin/kubectl belongs to another package.
install(PROGRAMS ../build/kubectl/kubectl DESTINATION lib/maqueta OPTIONAL)
install(DIRECTORY ../build/kubectl/licenses/ DESTINATION ${CMAKE_INSTALL_DOCDIR}/licenses/kubectl OPTIONAL)
install(FILES org.maqueta.Maqueta.desktop DESTINATION ${CMAKE_INSTALL_DATADIR}/applications)
install(FILES org.maqueta.Maqueta.metainfo.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/metainfo)
install(FILES org.maqueta.Maqueta.mime.xml DESTINATION ${CMAKE_INSTALL_DATADIR}/mime/packages
    RENAME org.maqueta.Maqueta.xml)
install(FILES ../README.md ../CHANGELOG.md ../LICENSE DESTINATION ${CMAKE_INSTALL_DOCDIR} OPTIONAL)
# Both are also built in. Here people can change an example, or print a page of the manual.
install(DIRECTORY ../resources/examples ../resources/manual DESTINATION ${CMAKE_INSTALL_DOCDIR}/resources)
install(FILES ../resources/icons/org.maqueta.Maqueta.svg
    DESTINATION ${CMAKE_INSTALL_DATADIR}/icons/hicolor/scalable/apps OPTIONAL)

# A package for Debian: sh packaging/deb.sh. The libraries that it needs are read from the program; these are what the
# program looks for while it runs.
set(CPACK_GENERATOR DEB)
set(CPACK_PACKAGE_NAME maqueta)
set(CPACK_PACKAGE_CONTACT "The Maqueta authors")
set(CPACK_STRIP_FILES ON)
set(CPACK_DEBIAN_FILE_NAME DEB-DEFAULT)
set(CPACK_DEBIAN_PACKAGE_SECTION education)
set(CPACK_DEBIAN_PACKAGE_SHLIBDEPS ON)
set(CPACK_DEBIAN_PACKAGE_DEPENDS "fonts-inter, fonts-jetbrains-mono, qt6-translations-l10n")
if(Qt6_VERSION VERSION_GREATER_EQUAL 6.7)
    string(APPEND CPACK_DEBIAN_PACKAGE_DEPENDS ", qt6-svg-plugins")
endif()
set(CPACK_DEBIAN_PACKAGE_RECOMMENDS qt6-wayland)
include(CPack)

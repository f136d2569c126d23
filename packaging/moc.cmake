# cmake -DMOC=PROGRAM -DHEADERS=LIST -DOUTPUT=FILE -P moc.cmake runs Qt's moc on those of the headers that need it.
#
# moc gets no include paths, because it would spend nearly all its time on the included headers. So no signal, slot or
# property may depend on a macro.
cmake_minimum_required(VERSION 3.25)

set(all "")
foreach(header IN LISTS HEADERS)
    file(STRINGS ${header} macros REGEX "^[^/]*Q_(OBJECT|GADGET|NAMESPACE)")
    if(macros)
        execute_process(COMMAND ${MOC} -f ${header} ${header} OUTPUT_VARIABLE code COMMAND_ERROR_IS_FATAL ANY)
        string(APPEND all "${code}")
    endif()
endforeach()

# An unchanged file keeps its time, so that its unit is not compiled again.
file(CONFIGURE OUTPUT ${OUTPUT} CONTENT "@all@" @ONLY)

# cmake -DPROGRAM=conformance -DKIND=raft|kubectl|controllers [-DFOLDER=sequences] -DROOT=checkout -P outside.cmake
#
# Replays the recordings that hold other people's texts and therefore lie beside the checkout, in ../shared/data. It
# says "skipped" when they are missing, or kubectl is. It fails when a case fails that is not a known difference.
# The recordings of the controllers lie in the checkout. They are here because they have known differences, too.
cmake_minimum_required(VERSION 3.25)

if(KIND STREQUAL "raft")
    file(GLOB files ${ROOT}/../shared/data/raft/*/*.txt)
elseif(KIND STREQUAL "controllers")
    file(GLOB files ${ROOT}/tests/data/${FOLDER}/*.gz)
    set(known
        08-history-2 # Which reason of Progressing is written last depends on how two controllers' writes fall.
        10-sts-pvc # Chance gives a claim one of three equal volumes, and the replay's end takes ours away from it.
        daemonset-16 # The real collector of pods came early in its period, and the step ends before ours comes.
        daemonset-30 # A step names one of two pods that look alike, but share their nodes with different pods.
        statefulset-29) # Scaling to the same size wakes the real controller, and not ours.
else()
    file(GLOB files ${ROOT}/../shared/data/kubectl/transcript.jsonl)
    set(known
        61 # The order of managedFields depends on whether two writes fall into the same second.
        243 246 # Builds of kubectl word their own errors of usage differently.
        255) # A drain evicts its pods at the same time, so its lines come in any order.
    set(ENV{PATH} "$ENV{PATH}:${ROOT}/build/clients/tools/bin")
    find_program(kubectl kubectl)
    if(NOT kubectl)
        message(STATUS "skipped: this machine has no kubectl")
        return()
    endif()
endif()
if(NOT files)
    message(STATUS "skipped: the recordings are not in ../shared/data/${KIND}")
    return()
endif()

execute_process(COMMAND ${PROGRAM} ${KIND} ${files} OUTPUT_VARIABLE output ECHO_OUTPUT_VARIABLE)
if(NOT output MATCHES "\n[1-9][0-9]* passed, [0-9]+ failed, [0-9]+ excluded\n$")
    message(FATAL_ERROR "no case has passed, or the replay did not reach its end")
endif()
string(REGEX MATCHALL "\n[^ \n]+ failed:" failed "\n${output}")
list(TRANSFORM failed REPLACE "\n| failed:" "")
list(REMOVE_ITEM failed ${known} "")
if(failed)
    message(FATAL_ERROR "these cases differ from the recording: ${failed}")
endif()

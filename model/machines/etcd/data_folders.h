// Decides from etcd's data folder what a member starts with.
//
// While a member runs, its data is a store::Disk, and the folder's log file only names that by an
// id. The data is written into the folder when the member stops, and into a copy of the folder when
// that is made. Each such state has an id of its own, so an old folder never stands for newer data.
// A restored folder holds the snapshot, and its log file has the new cluster's members.
#pragma once

#include "base/sentence.h"
#include "machines/step.h"

#include <span>

namespace maqueta::cluster {

inline constexpr std::string_view databaseInUse = "[model] " MAQUETA_TEXT(
    "Remarks", "The data in use is not in this file. Use etcdctl snapshot save.") "\n";

// Stands for the machine in a database that is no snapshot. Such a file has no hash in etcd.
inline constexpr std::string_view fromDataFolder = "a data folder";

// A save point has the present data apart, so the folder of a stopped member must not bring it
// again.
void leaveOutPresentData(const DataFolder& folder, shell::Tree& files);

inline base::Sentence mayFormSeparateClusters() {
    return {MAQUETA_TEXT("Interventions", "etcd has several members. Unless all start from the "
                                          "same data, they form separate clusters")};
}

class DataFolders final : public OwnerOf<DataFoldersState> {
public:
    using OwnerOf::OwnerOf;

    // Gives the member the disk of its folder. Returns etcd's last words when it cannot start.
    std::string open(network::ProcessId member);
    // The folder holds the member's present disk from now on.
    void markInUse(network::ProcessId member);
    // Writes the data of a member that has stopped into its folder.
    void close(network::ProcessId member);
    // Writes the data of a member that runs into new copies of its folder.
    void fillCopies(network::ProcessId member);
    // Call it when the member has started, in whichever order the members got their data.
    void warnOfSplit(network::ProcessId member);
    // Call it when readers have been given their cluster after that.
    void tellOfOtherData(network::ProcessId member);
    // Whether it runs, and somebody has put other data into its folder.
    bool wasReplacedSince(const shell::Volumes& before, network::ProcessId member);
    void erase(network::ProcessId member);
    // Whether the other members have removed it.
    bool isRemoved(network::ProcessId member) const;
    std::string peerUrl(store::MemberId id) const;
    // The size of the database's file, which only defragmenting lowers.
    std::int64_t& fileBytes(network::ProcessId member) { return of(member).fileBytes; }

private:
    DataFolder& of(network::ProcessId member) { return own_.byProcess.write(member.value).write(); }
    std::string pathOf(network::ProcessId member) const;
    std::string openEmpty(network::ProcessId member);
    std::string openOther(network::ProcessId member, const base::Json& plan,
                          const std::string& database);
    std::string found(network::ProcessId member, const base::Json& plan, store::Snapshot content);
    std::string newId(network::ProcessId member);
    std::string write(network::ProcessId member, const store::Disk& disk,
                      std::span<const std::string> folders);
    void forgetOldCopy(network::ProcessId member);
    void use(network::ProcessId member, store::Disk disk);
};

inline DataFolders Step::dataFolders() {
    return {*this, w_.dataFolders_};
}
inline DataFolders StepPart::dataFolders() const {
    return step_.dataFolders();
}

} // namespace maqueta::cluster

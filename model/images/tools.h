// The programs of each base, in the form of Repository::programs. The lists are complete, so that a
// mistyped command is not found. The model runs only some of them.
#pragma once

#include <string_view>

namespace maqueta::images::tools {

// BusyBox puts its applets into these four folders. The image "busybox" has them all in /bin.
inline constexpr std::string_view applets =
    "/bin/ arch ash base64 busybox cat chattr chgrp chmod chown cp date dd df dmesg dnsdomainname "
    "dumpkmap echo egrep false fatattr fdflush fgrep fsync getopt grep gunzip gzip hostname ionice "
    "iostat ipcalc kbd_mode kill link linux32 linux64 ln login ls lsattr lzop makemime mkdir mknod "
    "mktemp more mount mountpoint mpstat mv netstat nice pidof ping ping6 pipe_progress printenv "
    "ps pwd reformime rev rm rmdir run-parts sed setpriv setserial sh sleep stat stty su sync tar "
    "touch true umount uname usleep watch zcat "
    "/sbin/ acpid adjtimex arp blkid blockdev depmod fbsplash fdisk findfs fsck fstrim getty halt "
    "hwclock ifconfig ifdown ifenslave ifup init inotifyd insmod ip ipaddr iplink ipneigh iproute "
    "iprule iptunnel klogd loadkmap logread losetup lsmod mdev mkdosfs mkfs.vfat mkswap modinfo "
    "modprobe nameif nologin pivot_root poweroff raidautorun reboot rmmod route setconsole "
    "slattach swapoff swapon switch_root sysctl syslogd tunctl udhcpc vconfig watchdog zcip "
    "/usr/sbin/ add-shell addgroup adduser arping brctl chpasswd chroot crond delgroup deluser "
    "ether-wake fbset killall5 loadfont nanddump nandwrite nbd-client ntpd partprobe rdate rdev "
    "readahead remove-shell rfkill sendmail setfont setlogcons "
    "/usr/bin/ [ [[ awk basename bc beep blkdiscard bunzip2 bzcat bzip2 cal chvt cksum clear cmp "
    "comm cpio crontab cryptpw cut dc deallocvt diff dirname dos2unix du eject env expand expr "
    "factor fallocate find flock fold free fuser getconf groups hd head hexdump hostid id install "
    "ipcrm ipcs killall last less logger lsof lsusb lzcat lzma lzopcat md5sum mesg microcom mkfifo "
    "mkpasswd nc nl nmeter nohup nproc nsenter nslookup od openvt passwd paste pgrep pkill pmap "
    "printf pscan pstree pwdx readlink realpath renice reset resize seq setkeycodes setsid sha1sum "
    "sha256sum sha3sum sha512sum showkey shred shuf sort split ssl_client strings sum tac tail tee "
    "test time timeout top tr traceroute traceroute6 tree truncate tty ttysize udhcpc6 unexpand "
    "uniq unix2dos unlink unlzma unlzop unshare unxz unzip uptime uudecode uuencode vi vlock "
    "volname wc wget which who whoami whois xargs xxd xzcat yes";

// Applets that Alpine's BusyBox lacks.
inline constexpr std::string_view onlyBusybox =
    "ar ascii base32 bootchartd chat chpst chrt conspy crc32 cttyhack devmem dhcprelay dnsd dpkg "
    "dpkg-deb dumpleases ed envdir envuidgid fakeidentd fdformat fgconsole freeramdisk fsck.minix "
    "fsfreeze ftpd ftpget ftpput hdparm hexedit httpd hush i2cdetect i2cdump i2cget i2cset "
    "i2ctransfer ifplugd inetd linuxrc logname lpd lpq lpr lspci lsscsi makedevs man mim mke2fs "
    "mkfs.ext2 mkfs.minix mt patch popmaildir powertop readprofile resume rpm rpm2cpio rtcwake "
    "run-init runlevel runsv runsvdir rx script scriptreplay seedrng setarch setfattr setuidgid "
    "smemcap softlimit start-stop-daemon sulogin sv svc svlogd svok taskset tc tcpsvd telnet "
    "telnetd tftp tftpd ts tsort ubiattach ubidetach ubimkvol ubirename ubirmvol ubirsvol "
    "ubiupdatevol udhcpd udpsvd uevent users w wall xz";

inline constexpr std::string_view onlyAlpine = "getent iconv ldd scanelf /sbin/ apk ldconfig";

// Common to all distributions with GNU's tools.
inline constexpr std::string_view gnu =
    "[ arch awk b2sum base32 base64 basename basenc bash bashbug cat chage chattr chcon chfn chgrp "
    "chmod choom chown chrt chsh cksum clear cmp comm cp csplit cut date dd df diff diff3 dir "
    "dircolors dirname dmesg dnsdomainname domainname du echo egrep env expand expr factor "
    "fallocate false fgrep fincore find findmnt flock fmt fold getconf getent getopt gpasswd gpgv "
    "grep groups gunzip gzexe gzip hardlink head hostid hostname iconv id infocmp install ionice "
    "ipcmk ipcrm ipcs join last lastb lastlog ldd link linux32 linux64 ln locale localedef logger "
    "login logname ls lsattr lsblk lscpu lsipc lslocks lslogins lsmem lsns mcookie md5sum mesg "
    "mkdir mkfifo mknod mktemp more mount mountpoint mv namei newgrp nice nl nohup nproc nsenter "
    "numfmt od partx passwd paste pathchk pidof pinky pr printenv printf prlimit ptx pwd readlink "
    "realpath renice reset rev rm rmdir runcon script scriptreplay sdiff sed seq setarch setpriv "
    "setsid setterm sg sh sha1sum sha224sum sha256sum sha384sum sha512sum shred shuf sleep sort "
    "split stat stdbuf stty su sum sync tabs tac tail tar taskset tee test tic timeout toe touch "
    "tput tr true truncate tset tsort tty tzselect umount uname uncompress unexpand uniq unlink "
    "unshare users utmpdump vdir wall wc whereis which who whoami xargs yes zcat zcmp zdiff zdump "
    "zegrep zfgrep zforce zgrep zless zmore znew "
    "/usr/sbin/ agetty badblocks blkdiscard blkid blockdev chpasswd chroot debugfs dumpe2fs e2fsck "
    "e2label findfs fsck fsck.ext4 fsfreeze fstrim groupadd groupdel groupmod hwclock killall5 "
    "ldconfig losetup mke2fs mkfs mkfs.ext2 mkfs.ext3 mkfs.ext4 mkswap newusers nologin pivot_root "
    "resize2fs runuser sulogin swapoff swapon switch_root tune2fs useradd userdel usermod vipw "
    "wipefs zic";

inline constexpr std::string_view onlyDebian =
    "apt apt-cache apt-config apt-get apt-key apt-mark dash debconf debconf-set-selections dpkg "
    "dpkg-deb dpkg-divert dpkg-query ischroot mawk nawk pager perl rbash run-parts savelog "
    "tempfile update-alternatives /usr/sbin/ add-shell addgroup adduser delgroup deluser "
    "dpkg-reconfigure invoke-rc.d service start-stop-daemon update-rc.d";

inline constexpr std::string_view procps =
    "free kill pgrep pkill pmap ps pwdx top uptime vmstat w watch /usr/sbin/ sysctl";

inline constexpr std::string_view onlyRedHat = "curl dnf gawk kill microdnf rpm vi yum";

// Common interactive tools that single-purpose images leave out.
inline constexpr std::string_view usuallyLeftOut =
    "curl wget ping ps top free nc netcat ncat telnet netstat ifconfig ip ss nslookup dig host "
    "traceroute tcpdump vi vim nano emacs sudo systemctl kubectl docker helm htop stress busybox "
    "bash ash zsh apk apt apt-get yum dnf";

} // namespace maqueta::images::tools

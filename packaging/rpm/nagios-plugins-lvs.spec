# `npm run package` sets release_version, release_date, maintainer, payload, tree (a folder with all files),
# file_list (their paths) and deb_scripts (the folder with the scripts of the .deb).
Name:       nagios-plugins-lvs
Version:    %{release_version}
Release:    1
Summary:    Checks for Linux Virtual Server clusters (keepalived, IPVS)
License:    MIT AND ISC AND Unlicense AND Apache-2.0
Packager:   %{maintainer}
Recommends: iputils
Recommends: ndisc6

%global _binary_payload %{payload}
# The program is already stripped: nothing remains for debuggers, and man pages are already compressed.
%global debug_package %{nil}
%global _build_id_links none
%global __os_install_post %{nil}
# The same release always gives the same package.
%global use_source_date_epoch_as_buildtime 1
%global clamp_mtime_to_source_date_epoch 1
%global _buildhost localhost

%description
Plugins for Nagios, Icinga and NRPE. They report what is wrong with a cluster
of keepalived directors and real servers, and show how to fix it: missing or
duplicate VIPs, failed real servers, errors in keepalived.conf, and
differences between this file and the IPVS table of the kernel.

The program lvs-checks writes the configuration of the monitoring system for
a whole cluster.

%install
cp -al %{tree}/. %{buildroot}

%pre
# A running `lvs-checks serve` ends when its program is replaced. The units before 0.12.0 then remove the folder that Icinga 2 lists.
# The new unit is loaded too late for that. This file vanishes with the next reboot.
if [ -d /run/systemd/system ] && systemctl --quiet is-active 'lvs-checks@*.service'; then
    mkdir -p /run/systemd/system/lvs-checks@.service.d
    printf '[Service]\nRuntimeDirectoryPreserve=yes\n' >/run/systemd/system/lvs-checks@.service.d/keep-folder.conf
    systemctl daemon-reload || true
fi

%post
# Without this folder, Icinga 2.14 crashes with the CheckCommands of the versions before 0.12.0. tmpfiles.d makes it at each boot.
umask 022
mkdir -p /run/lvs-checks/icinga
if [ -d /run/systemd/system ]; then
    systemctl daemon-reload || true
fi

%preun -f %{deb_scripts}/prerm

%postun -f %{deb_scripts}/postrm

%files -f %{file_list}

%changelog
* %{release_date} %{maintainer} - %{release_version}-1
- Release %{release_version}. CHANGELOG.md lists the changes.

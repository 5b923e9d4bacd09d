# `npm run package` sets release_version, release_date, maintainer, payload and tree, a folder with all files.
Name:       nagios-plugins-lvs
Version:    %{release_version}
Release:    1
Summary:    Checks for Linux Virtual Server clusters (keepalived, IPVS)
License:    MIT AND ISC AND Unlicense
Packager:   %{maintainer}
Recommends: iputils
Recommends: ndisc6

%global _binary_payload %{payload}
%global _libdir %{_prefix}/lib64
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

%files
%defattr(-,root,root)
# Without the monitoring system, these folders belong to this package alone, and vanish with it.
%dir %{_sysconfdir}/nagios
%dir %{_sysconfdir}/nagios/conf.d
%config(noreplace) %{_sysconfdir}/nagios/conf.d/lvs.cfg
%{_bindir}/*
%{_libdir}/nagios
%{_prefix}/lib/systemd/system/lvs-checks@.service
%{_datadir}/bash-completion
%{_datadir}/icinga2
%{_datadir}/zsh
%{_mandir}/man1/*
%doc %{_docdir}/%{name}
%license %{_datadir}/licenses/%{name}

%changelog
* %{release_date} %{maintainer} - %{release_version}-1
- Release %{release_version}. CHANGELOG.md lists the changes.

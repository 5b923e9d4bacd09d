/**
 * Folders of other packages that contain files of ours. nagios-common gives /etc/nagios the mode 0775.
 * The others get it too, so that rpm reports a conflict for any folder that both packages own.
 */
export const foreignFolders: readonly string[] = [
  '/etc/nagios',
  '/etc/nagios/conf.d',
  '/usr/lib64/nagios',
  '/usr/lib64/nagios/plugins',
  '/usr/share/bash-completion',
  '/usr/share/bash-completion/completions',
  '/usr/share/icinga2',
  '/usr/share/icinga2/include',
  '/usr/share/icinga2/include/plugins-contrib.d',
  '/usr/share/zsh',
  '/usr/share/zsh/site-functions',
]

/** A stand-in for nagios-common, and for the packages of Icinga 2 and the shells. */
export const commonSpec: string = `Name: nagios-common
Version: 4
Release: 1
Summary: Stand-in
License: MIT
BuildArch: noarch
%description
%install
${foreignFolders.map(folder => `mkdir -p %{buildroot}${folder}`).join('\n')}
%files
${foreignFolders.map(folder => `%attr(0775,root,root) %dir ${folder}`).join('\n')}
`

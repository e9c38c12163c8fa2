Name: e3fx
Version: %{version}
Release: 1
Summary: Desktop app and local clusters for etcd
License: Apache-2.0
AutoReqProv: no
Requires: libgtk-3.so.0()(64bit) libGL.so.1()(64bit) libXtst.so.6()(64bit) libXxf86vm.so.1()(64bit)

# Disable post-processing: the AOT cache requires unchanged files and modification times.
%global __os_install_post %{nil}
%global _build_id_links none
# The default, level 9, is much slower and hardly smaller.
%global _binary_payload w6.gzdio

%description
Browse and edit the keys of any etcd cluster, and run etcd-compatible members on this machine.

%install
cp -a "%{tree}/." "%{buildroot}"

%files
/opt/e3fx
/usr/bin/e3fx
/usr/share/applications/e3fx.desktop
/usr/share/bash-completion/completions/e3fx
/usr/share/doc/e3fx
/usr/share/fish/vendor_completions.d/e3fx.fish
/usr/share/icons/hicolor/scalable/apps/e3fx.svg
/usr/share/man/man1/e3fx.1.gz
/usr/share/zsh/site-functions/_e3fx
/usr/share/zsh/vendor-completions/_e3fx

@echo off
rem The installed command. It is in bin, because e3fx.exe would take precedence in the parent folder.
setlocal EnableExtensions DisableDelayedExpansion
call :locate
set "_E3FX_JDK=%_E3FX_LIB%\runtime"
set "_E3FX_JAVA_VERSION=bundled"
set "_E3FX_JAVAFX="
set "_E3FX_BUILD="
"%_E3FX_LIB%\start.cmd" %*

rem Outside a subroutine, cmd reports the wrong folder if the script's name was quoted and found in the PATH.
:locate
for %%D in ("%~dp0.") do set "_E3FX_SCRIPT=%%~fsD\e3fx.cmd"
for %%D in ("%~dp0..") do set "_E3FX_LIB=%%~fD"
exit /b 0

@echo off
rem Runs e3fx from the portable archive. Requires Java 25 or newer.
setlocal EnableExtensions DisableDelayedExpansion
call :locate
if not exist "%_E3FX_LIB%\start.cmd" (
  >&2 echo e3fx: the lib folder is missing: extract the whole archive first
  goto failed
)
call "%_E3FX_LIB%\find-java.cmd" java
if errorlevel 1 goto failed
set "_E3FX_JAVAFX=%_E3FX_LIB%\javafx\win"
set "_E3FX_BUILD="
"%_E3FX_LIB%\start.cmd" %*

:failed
rem After a double-click, the window would close before the message can be read.
if "%~1"=="" "%SystemRoot%\System32\timeout.exe" /t 30 2>nul
exit /b 1

rem Outside a subroutine, cmd reports the wrong folder if the script's name was quoted and found in the PATH.
:locate
for %%D in ("%~dp0.") do set "_E3FX_SCRIPT=%%~fsD\e3fx.cmd"
rem The short name, because Java cannot read options that are outside the ANSI code page.
for %%D in ("%~dp0lib") do set "_E3FX_LIB=%%~fsD"
exit /b 0

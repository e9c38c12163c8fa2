@echo off
rem Runs e3fx from source, building it first if the build is missing or out of date.
rem The Windows counterpart of the e3fx script. Requires JDK 25 or newer, and Maven to build.
setlocal EnableExtensions DisableDelayedExpansion
call :locate
set "_E3FX_RUNS=%_E3FX_ROOT%\packaging\target\run"
call "%_E3FX_ROOT%\packaging\find-java.cmd" javac
if errorlevel 1 exit /b 1

rem PowerShell and Maven must not consume the command's input.
call :fresh <nul
if errorlevel 1 call :build <nul
if errorlevel 1 exit /b 1
for /f "usebackq" %%I in ("%_E3FX_RUNS%\current") do call :use %%I
set "_E3FX_PREVIOUS="
if exist "%_E3FX_BUILD%\caches" if not exist "%_E3FX_CACHES%\trained" call :make_caches <nul
"%_E3FX_ROOT%\packaging\start.cmd" %*

rem Outside a subroutine, cmd reports the wrong folder if the script's name was quoted and found in the PATH.
:locate
for %%D in ("%~dp0.") do set "_E3FX_SCRIPT=%%~fsD\e3fx.cmd"
for %%D in ("%~dp0.") do set "_E3FX_ROOT=%%~fD"
exit /b 0

rem Selects the build with the given ID.
:use
set "_E3FX_BUILD=%_E3FX_RUNS%\%1"
set "_E3FX_LIB=%_E3FX_BUILD%\lib"
set "_E3FX_JAVAFX=%_E3FX_LIB%\javafx"
set "_E3FX_CACHES=%_E3FX_BUILD%\caches\%_E3FX_JAVA_VERSION%"
exit /b 0

rem Succeeds if no source file is newer than the latest build.
:fresh
if not exist "%_E3FX_RUNS%\current" exit /b 1
for /f "usebackq" %%I in ("%_E3FX_RUNS%\current") do call :use %%I
"%_E3FX_JDK%\bin\java.exe" "@%_E3FX_LIB%\app\command.options" -cp "%_E3FX_LIB%\app\*" io.e3fx.launcher.cli.SourceChanges "%_E3FX_ROOT%\." "%_E3FX_RUNS%\current" >nul 2>nul
exit /b %ERRORLEVEL%

rem Trains this JDK's AOT caches, unless they can be copied from the previous build.
rem Everything also runs without its AOT cache, so a failed training neither fails the build nor is repeated.
:make_caches
if "%E3FX_AOT%"=="off" exit /b 0
mkdir "%_E3FX_CACHES%" 2>nul
if not exist "%_E3FX_CACHES%" exit /b 0
>&2 echo Creating AOT caches for faster startup ^(E3FX_AOT=off skips this^)...
"%_E3FX_JDK%\bin\java.exe" -XX:TieredStopAtLevel=1 -cp "%_E3FX_LIB%\app\*" "-De3fx.node.lib=%_E3FX_LIB%\node" "-De3fx.cache=%_E3FX_CACHES%" "-De3fx.javafx=%_E3FX_JAVAFX%" "-De3fx.previous.build=%_E3FX_PREVIOUS%" io.e3fx.launcher.cli.MakeCaches >"%_E3FX_RUNS%\training.log" 2>&1
if errorlevel 1 >&2 echo   e3fx will start more slowly: see "%_E3FX_RUNS%\training.log"
type nul > "%_E3FX_CACHES%\trained"
exit /b 0

rem Each build runs from its own directory, so a rebuild never overwrites jars that are in use.
:build
setlocal
where mvn >nul 2>nul
if errorlevel 1 (
  echo e3fx: building e3fx requires Maven 3.10 or newer, but mvn is not in the PATH: install Maven 1>&2
  exit /b 1
)
if not exist "%_E3FX_RUNS%" mkdir "%_E3FX_RUNS%"
if exist "%_E3FX_RUNS%\current" (echo Building e3fx ^(sources changed^)... 1>&2) else (echo Building e3fx ^(first time, a few minutes^)... 1>&2)
type nul > "%_E3FX_RUNS%\begun"
set "JAVA_HOME=%_E3FX_JDK%"
call mvn -B -f "%_E3FX_ROOT%\pom.xml" -Dmaven.test.skip=true package 1>&2
if errorlevel 1 (
  echo e3fx: the build failed 1>&2
  exit /b 1
)
for /f %%T in ('powershell -NoProfile -Command "Get-Date -Format yyyyMMddHHmmss"') do set "ID=%%T-%RANDOM%"
xcopy /e /i /q /y "%_E3FX_ROOT%\packaging\target\e3fx" "%_E3FX_RUNS%\%ID%" >nul
if errorlevel 1 (
  echo e3fx: cannot copy the build to "%_E3FX_RUNS%\%ID%" 1>&2
  exit /b 1
)
set "_E3FX_BUILD="
if exist "%_E3FX_RUNS%\current" for /f "usebackq" %%I in ("%_E3FX_RUNS%\current") do call :use %%I
set "_E3FX_PREVIOUS=%_E3FX_BUILD%"
call :use %ID%
call :make_caches
> "%_E3FX_RUNS%\current" echo %ID%
powershell -NoProfile -Command "(Get-Item \"$env:_E3FX_RUNS\current\").LastWriteTimeUtc=(Get-Item \"$env:_E3FX_RUNS\begun\").LastWriteTimeUtc"
rem Removes older builds, except those that "e3fx eject" printed. Windows does not rename a folder whose jars are in use.
for /d %%D in ("%_E3FX_RUNS%\2*") do if not "%%~nxD"=="%ID%" if not exist "%%~D\ejected" ren "%%~D" "old-%%~nxD" 2>nul
for /d %%D in ("%_E3FX_RUNS%\old-*") do rmdir /s /q "%%~D"
exit /b 0

@echo off
rem Runs e3fx from source, building it first if the build is missing or out of date.
rem The Windows counterpart of the e3fx script. Requires JDK 25 or newer, and Maven to build.
setlocal EnableExtensions DisableDelayedExpansion
set "ROOT=%~dp0"
if "%ROOT:~-1%"=="\" set "ROOT=%ROOT:~0,-1%"
set "RUNS=%ROOT%\packaging\target\run"
set "WANTED=25"

set "JDK="
call :try "%JAVA_HOME%"
for /f "delims=" %%J in ('where java 2^>nul') do call :trybin "%%~dpJ."
for /d %%D in ("%ProgramFiles%\Java\*" "%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Microsoft\*" "%ProgramFiles%\Zulu\*" "%ProgramFiles%\Amazon Corretto\*" "%ProgramFiles%\BellSoft\*" "%USERPROFILE%\.jdks\*" "%USERPROFILE%\.sdkman\candidates\java\*" "%USERPROFILE%\scoop\apps\*") do call :try "%%~D"
if not defined JDK (
  echo e3fx: JDK %WANTED% or newer is required, but none was found: install one ^(https://adoptium.net^) or set JAVA_HOME 1>&2
  exit /b 1
)

call :fresh
if errorlevel 1 call :build
if errorlevel 1 exit /b 1
set /p ID=<"%RUNS%\current"
set "LIB=%RUNS%\%ID%\lib"
set "JAVA=%JDK%\bin\java.exe"

if "%~1"=="" goto app
if /i "%~1"=="app" goto app
if /i "%~1"=="node" goto node
rem Commands print UTF-8. Without "<nul", chcp would consume redirected input.
set "PAGE="
for /f "tokens=2 delims=:." %%C in ('chcp ^<nul 2^>nul') do set "PAGE=%%C"
if defined PAGE chcp 65001 <nul >nul 2>nul
"%JAVA%" -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -cp "%LIB%\app\*" "-De3fx.node.lib=%LIB%\node" io.e3fx.launcher.cli.Main %*
set "STATUS=%ERRORLEVEL%"
if defined PAGE chcp %PAGE% <nul >nul 2>nul
exit /b %STATUS%

:app
set "REST="
if not "%~2"=="" set REST="%~2"
"%JAVA%" "--module-path=%LIB%\javafx" --add-modules=javafx.controls --enable-native-access=javafx.graphics,ALL-UNNAMED -XX:+UseSerialGC -cp "%LIB%\app\*" "-De3fx.node.lib=%LIB%\node" io.e3fx.app.Main %REST%
exit /b %ERRORLEVEL%

:node
for /f "tokens=1,*" %%A in ("%*") do set "REST=%%B"
"%JAVA%" "@%LIB%\node\jvm.options" -cp "%LIB%\node\*" io.e3fx.node.Main %REST%
exit /b %ERRORLEVEL%

:trybin
for %%P in ("%~1\..") do call :try "%%~fP"
exit /b 0

rem Selects the JDK in the given directory if it is new enough and none is selected yet.
:try
if defined JDK exit /b 0
if "%~1"=="" exit /b 0
if not exist "%~1\bin\javac.exe" exit /b 0
if not exist "%~1\release" exit /b 0
for /f "tokens=2 delims==" %%V in ('findstr /b JAVA_VERSION= "%~1\release"') do for /f "tokens=1 delims=." %%M in ("%%~V") do if %%M GEQ %WANTED% set "JDK=%~1"
exit /b 0

rem Succeeds if no source file is newer than the latest build.
:fresh
if not exist "%RUNS%\current" exit /b 1
powershell -NoProfile -ExecutionPolicy Bypass -Command "$r=$env:ROOT; $t=(Get-Item \"$env:RUNS\current\").LastWriteTimeUtc; $roots=@(\"$r\pom.xml\",\"$r\.mvn\")+((@(Get-ChildItem $r -Directory) + (Get-Item \"$r\node\base\",\"$r\launcher\client\",\"$r\launcher\keyspace\",\"$r\node\messages\",\"$r\node\snapshot\")) | ForEach-Object { \"$($_.FullName)\pom.xml\"; \"$($_.FullName)\src\" } | Where-Object { Test-Path $_ }); $n=Get-ChildItem $roots -Recurse -File | Where-Object { $_.FullName -notmatch '\\src\\test\\' -and $_.LastWriteTimeUtc -gt $t } | Select-Object -First 1; if ($n) { exit 1 } else { exit 0 }"
exit /b %ERRORLEVEL%

rem Each build runs from its own directory, so a rebuild never overwrites jars that are in use.
:build
where mvn >nul 2>nul
if errorlevel 1 (
  echo e3fx: building e3fx requires Maven 3.8 or newer, but mvn is not in the PATH: install Maven 1>&2
  exit /b 1
)
if not exist "%RUNS%" mkdir "%RUNS%"
if exist "%RUNS%\current" (echo Building e3fx ^(sources changed^)... 1>&2) else (echo Building e3fx ^(first time, a few minutes^)... 1>&2)
type nul > "%RUNS%\begun"
rem Removes stale jars, which may have other versions.
for %%D in (node\target\lib launcher\target\lib app\target\lib app\target\javafx packaging\target\e3fx) do if exist "%ROOT%\%%D" rmdir /s /q "%ROOT%\%%D"
set "JAVA_HOME=%JDK%"
call mvn -B -f "%ROOT%\pom.xml" -P "!format" -Dmaven.test.skip=true package 1>&2
if errorlevel 1 (
  echo e3fx: the build failed 1>&2
  exit /b 1
)
for /f %%T in ('powershell -NoProfile -Command "Get-Date -Format yyyyMMddHHmmss"') do set "ID=%%T-%RANDOM%"
xcopy /e /i /q /y "%ROOT%\packaging\target\e3fx" "%RUNS%\%ID%" >nul
if errorlevel 1 (
  echo e3fx: cannot copy the build to %RUNS%\%ID% 1>&2
  exit /b 1
)
> "%RUNS%\current" echo %ID%
powershell -NoProfile -Command "(Get-Item \"$env:RUNS\current\").LastWriteTimeUtc=(Get-Item \"$env:RUNS\begun\").LastWriteTimeUtc"
rem Removes older builds, except those that "e3fx eject" printed. Windows does not rename a folder whose jars are in use.
for /d %%D in ("%RUNS%\2*") do if not "%%~nxD"=="%ID%" if not exist "%%~D\ejected" ren "%%~D" "old-%%~nxD" 2>nul
for /d %%D in ("%RUNS%\old-*") do rmdir /s /q "%%~D"
exit /b 0

@echo off
rem Sets _E3FX_JDK to the first Java installation that is new enough and has the given tool (java or javac),
rem and _E3FX_JAVA_VERSION to its version and the size of its modules, which tells the builds of one version apart.
set "_E3FX_WANTED=25"
set "_E3FX_TOOL=%~1"
set "_E3FX_JDK="

rem Paths are passed in a variable, because "call" would alter percent signs and carets in its arguments.
if defined JAVA_HOME call :try_java_home
for %%J in (java.exe) do set "_E3FX_CANDIDATE=%%~$PATH:J\..\.."
if not "%_E3FX_CANDIDATE%"=="\..\.." call :try
if defined _E3FX_JDK exit /b 0

for /d %%D in ("%ProgramFiles%\Java\*" "%ProgramFiles%\Eclipse Adoptium\*" "%ProgramFiles%\Microsoft\*" "%ProgramFiles%\Zulu\*" "%ProgramFiles%\Amazon Corretto\*" "%ProgramFiles%\BellSoft\*" "%USERPROFILE%\.jdks\*" "%USERPROFILE%\.sdkman\candidates\java\*") do (
  set "_E3FX_CANDIDATE=%%~D"
  call :try
)
if defined _E3FX_JDK exit /b 0

rem The java of the PATH may be the shim of a version manager.
for /f "tokens=1,2,*" %%A in ('"java -XshowSettings:properties -version <nul 2>&1"') do if "%%A"=="java.home" set "_E3FX_CANDIDATE=%%C"
call :try
if defined _E3FX_JDK exit /b 0

set "_E3FX_KIND=Java"
if "%_E3FX_TOOL%"=="javac" set "_E3FX_KIND=JDK"
>&2 echo e3fx: %_E3FX_KIND% %_E3FX_WANTED% or newer is required, but none was found: install one (https://adoptium.net) or set JAVA_HOME
exit /b 1

:try_java_home
set "_E3FX_CANDIDATE=%JAVA_HOME:"=%"

:try
if defined _E3FX_JDK exit /b 0
if not exist "%_E3FX_CANDIDATE%\bin\%_E3FX_TOOL%.exe" exit /b 0
if not exist "%_E3FX_CANDIDATE%\release" exit /b 0
set "_E3FX_JAVA_VERSION=0"
for /f "usebackq tokens=1,2 delims==" %%A in ("%_E3FX_CANDIDATE%\release") do if "%%A"=="JAVA_VERSION" set _E3FX_JAVA_VERSION=%%B
set "_E3FX_JAVA_VERSION=%_E3FX_JAVA_VERSION:"=%"
for /f "delims=.-+" %%M in ("%_E3FX_JAVA_VERSION%") do set "_E3FX_MAJOR=%%M"
if %_E3FX_MAJOR% LSS %_E3FX_WANTED% exit /b 0
for %%D in ("%_E3FX_CANDIDATE%") do set "_E3FX_JDK=%%~fD"
for %%F in ("%_E3FX_JDK%\lib\modules") do set "_E3FX_JAVA_VERSION=%_E3FX_JAVA_VERSION%-%%~zF"
exit /b 0

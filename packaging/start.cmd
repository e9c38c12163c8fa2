@echo off
rem Starts the program that the first argument selects, like start.sh. Each e3fx.cmd sets these variables:
rem   _E3FX_JDK           the Java installation
rem   _E3FX_JAVA_VERSION  identifies its build, or is "bundled"
rem   _E3FX_LIB           the directory that contains app and node
rem   _E3FX_JAVAFX        the JavaFX jars, unless the runtime includes them
rem   _E3FX_BUILD         the build's directory, when run from source
rem It then continues here without "call", which would alter percent signs and carets in the arguments.
rem Variables have a prefix because the command of "e3fx run" inherits them.
set "_E3FX_USER_CACHES="
if defined _E3FX_BUILD set "_E3FX_USER_CACHES=%_E3FX_BUILD%\caches\%_E3FX_JAVA_VERSION%"
if not defined _E3FX_BUILD if defined LOCALAPPDATA call :use_user_caches
set "_E3FX_REST="
if "%~1"=="" goto app
if "%~1"=="app" goto select
if "%~1"=="node" goto select

call :options command
rem Do not switch the code page here: chcp clears a Chinese, Japanese or Korean console.
"%_E3FX_JDK%\bin\java.exe" %_E3FX_OPTIONS% io.e3fx.launcher.cli.Main %*
exit /b %ERRORLEVEL%

rem Removes the first argument by padding it to six characters. "shift" would split the others at "=" and ",".
:select
set "_E3FX_PADDING="
if %1==%~1 set "_E3FX_PADDING=__"
if %~1==app set "_E3FX_PADDING=_%_E3FX_PADDING%"
set _E3FX_REST=%_E3FX_PADDING%%*
set _E3FX_REST=%_E3FX_REST:~6%
goto %~1

:app
set _E3FX_ARCH=""
for /f "usebackq tokens=1,2 delims==" %%A in ("%_E3FX_JDK%\release") do if "%%A"=="OS_ARCH" set _E3FX_ARCH=%%B
if %_E3FX_ARCH%=="aarch64" goto arm
call :options window
set "_E3FX_MODULES="
if defined _E3FX_JAVAFX set _E3FX_MODULES="--module-path=%_E3FX_JAVAFX%"
if defined _E3FX_JAVAFX call :hide_javafx_of_jdk
"%_E3FX_JDK%\bin\java.exe" %_E3FX_OPTIONS% %_E3FX_MODULES% io.e3fx.app.Main %_E3FX_REST%
exit /b %ERRORLEVEL%

:arm
>&2 echo e3fx: the app needs Java for x64, which also runs on ARM: install it and set JAVA_HOME
exit /b 1

:node
set "_E3FX_AOT="
if defined _E3FX_USER_CACHES if exist "%_E3FX_USER_CACHES%\node-*.aot" call :find_node_cache
pushd "%_E3FX_LIB%\node"
for %%F in (node-*.jar) do set "_E3FX_JAR=%_E3FX_LIB%\node\%%F"
popd
"%_E3FX_JDK%\bin\java.exe" "@%_E3FX_LIB%\node\jvm.options" %_E3FX_AOT% -cp "%_E3FX_JAR%" io.e3fx.node.Main %_E3FX_REST%
exit /b %ERRORLEVEL%

:find_node_cache
pushd "%_E3FX_USER_CACHES%"
for %%F in (node-*.aot) do set _E3FX_AOT="-XX:AOTCache=%_E3FX_USER_CACHES%\%%F"
popd
exit /b 0

rem If the JDK includes another JavaFX, puts ours on the class path. The later -cp replaces the earlier one.
:hide_javafx_of_jdk
if not exist "%_E3FX_JDK%\lib\javafx.properties" exit /b 0
call :options own-javafx
set _E3FX_MODULES="@%_E3FX_LIB%\app\tuning.options" --add-modules=jdk.crypto.mscapi -cp "%_E3FX_JAVAFX%\*;%_E3FX_LIB%\app\*"
exit /b 0

rem Sets the JVM options from the given file: "command", "window" or "own-javafx".
:options
set _E3FX_OPTIONS="@%_E3FX_LIB%\app\%1.options" -cp "%_E3FX_LIB%\app\*" "-De3fx.node.lib=%_E3FX_LIB%\node" "-De3fx.command=%_E3FX_SCRIPT%" "-De3fx.build=%_E3FX_BUILD%" "-De3fx.cache=%_E3FX_USER_CACHES%" "-De3fx.javafx=%_E3FX_JAVAFX%"
rem The JVM would report an outdated cache on standard output, where scripts expect the command's result.
if defined _E3FX_USER_CACHES if exist "%_E3FX_USER_CACHES%\%1.aot" set _E3FX_OPTIONS=%_E3FX_OPTIONS% "-Xlog:aot*=off,cds*=off" "-XX:AOTCache=%_E3FX_USER_CACHES%\%1.aot"
exit /b 0

rem Selects a directory for this build and runtime, which Java fills in the background.
:use_user_caches
for /f "usebackq" %%I in ("%_E3FX_LIB%\app\build-id") do set "_E3FX_ID=%%I"
rem The short name, because Java cannot read options that are outside the ANSI code page.
for %%D in ("%LOCALAPPDATA%") do set "_E3FX_USER_CACHES=%%~fsD"
set "_E3FX_USER_CACHES=%_E3FX_USER_CACHES%\e3fx\cache\%_E3FX_ID%-%_E3FX_JAVA_VERSION%"
exit /b 0

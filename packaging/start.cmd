@echo off
rem Starts the program that the first argument selects, like start.sh. Each e3fx.cmd sets these variables:
rem   _E3FX_JDK     the Java installation
rem   _E3FX_LIB     the directory that contains app and node
rem   _E3FX_JAVAFX  the JavaFX jars, unless the runtime includes them
rem   _E3FX_BUILD   the build's directory, when run from source
rem It then continues here without "call", which would alter percent signs and carets in the arguments.
rem Variables have a prefix because the command of "e3fx run" inherits them.
set _E3FX_COMMON=-XX:UserThreadWaitAttemptsAtExit=0 -cp "%_E3FX_LIB%\app\*" "-De3fx.node.lib=%_E3FX_LIB%\node"
set _E3FX_COMMAND=%_E3FX_COMMON% --enable-native-access=ALL-UNNAMED -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.locale.providers=FALLBACK -Dpicocli.disable.closures=true "-De3fx.build=%_E3FX_BUILD%"
set _E3FX_WINDOW=%_E3FX_COMMON% --add-modules=javafx.controls --enable-native-access=javafx.graphics,ALL-UNNAMED -XX:+UseG1GC -XX:MaxGCPauseMillis=50
if defined _E3FX_JAVAFX set _E3FX_WINDOW=%_E3FX_WINDOW% "--module-path=%_E3FX_JAVAFX%"
set "_E3FX_AOT="
if defined _E3FX_TRAIN goto train
set "_E3FX_REST="
if "%~1"=="" goto app
if "%~1"=="app" goto select
if "%~1"=="node" goto select

rem The JVM would report an outdated cache on standard output, where scripts expect the command's result.
if exist "%_E3FX_LIB%\app\command.aot" set _E3FX_AOT="-XX:AOTCache=%_E3FX_LIB%\app\command.aot" "-Xlog:aot*=off,cds*=off"
rem Commands print UTF-8. Unless it reads from nul, chcp consumes redirected input.
set "_E3FX_PAGE="
for /f "tokens=2 delims=:." %%C in ('"chcp <nul 2>nul"') do set "_E3FX_PAGE=%%C"
if defined _E3FX_PAGE chcp 65001 <nul >nul 2>nul
"%_E3FX_JDK%\bin\java.exe" %_E3FX_COMMAND% %_E3FX_AOT% io.e3fx.launcher.cli.Main %*
set "_E3FX_STATUS=%ERRORLEVEL%"
if defined _E3FX_PAGE chcp %_E3FX_PAGE% <nul >nul 2>nul
exit /b %_E3FX_STATUS%

rem Removes the first argument by padding it to six characters. "shift" would split the others at "=" and ",".
:select
set "_E3FX_PADDING="
if %1==%~1 set "_E3FX_PADDING=__"
if %~1==app set "_E3FX_PADDING=_%_E3FX_PADDING%"
set _E3FX_REST=%_E3FX_PADDING%%*
set _E3FX_REST=%_E3FX_REST:~6%
goto %~1

:app
if exist "%_E3FX_LIB%\app\window.aot" set _E3FX_AOT="-XX:AOTCache=%_E3FX_LIB%\app\window.aot"
"%_E3FX_JDK%\bin\java.exe" %_E3FX_WINDOW% %_E3FX_AOT% io.e3fx.app.Main %_E3FX_REST%
exit /b %ERRORLEVEL%

:node
pushd "%_E3FX_LIB%\node"
for %%F in (node-*.aot) do set _E3FX_AOT="-XX:AOTCache=%_E3FX_LIB%\node\%%F"
for %%F in (node-*.jar) do set "_E3FX_JAR=%_E3FX_LIB%\node\%%F"
popd
"%_E3FX_JDK%\bin\java.exe" "@%_E3FX_LIB%\node\jvm.options" %_E3FX_AOT% -cp "%_E3FX_JAR%" io.e3fx.node.Main %_E3FX_REST%
exit /b %ERRORLEVEL%

:train
"%_E3FX_JDK%\bin\java.exe" %_E3FX_COMMAND% io.e3fx.launcher.cli.MakeNodeCache
"%_E3FX_JDK%\bin\java.exe" %_E3FX_COMMAND% "-XX:AOTCacheOutput=%_E3FX_LIB%\app\command.aot" io.e3fx.launcher.cli.CommandTrainingRun
mkdir "%_E3FX_LIB%\training"
"%_E3FX_JDK%\bin\java.exe" %_E3FX_WINDOW% "-XX:AOTCacheOutput=%_E3FX_LIB%\app\window.aot" -Dglass.platform=Headless -Dprism.order=sw io.e3fx.app.AotTrainingRun "%_E3FX_LIB%\training"
rmdir /s /q "%_E3FX_LIB%\training"
exit /b 0

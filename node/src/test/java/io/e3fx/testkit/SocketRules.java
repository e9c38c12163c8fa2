package io.e3fx.testkit;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import io.e3fx.os.Sockets;
import java.net.Proxy;
import java.net.Socket;
import java.util.regex.Pattern;

/** Keeps Java's proxy settings away from the connections of all modules. */
public final class SocketRules {

    private static final Pattern USES_PROXY_SETTINGS = Pattern.compile("""
            java.net.Socket.<init>\\((?!java.net.Proxy|java.net.SocketImpl)
            | javax.net.*SocketFactory.createSocket\\((?!java.net.Socket)
            | java.net.URL.openConnection
            | java.net.http.HttpClient.new
            """, Pattern.COMMENTS);

    @ArchTest
    static final ArchRule nothingUsesTheProxySettings = noClasses()
            .should()
            .accessTargetWhere(DescribedPredicate.<JavaAccess<?>>describe(
                    "it follows Java's proxy settings, unlike Sockets.direct()",
                    access -> USES_PROXY_SETTINGS
                            .matcher(access.getTarget().getFullName())
                            .lookingAt()));

    @ArchTest
    static final ArchRule onlySocketsSelectsAProxy =
            noClasses().that().doNotBelongToAnyOf(Sockets.class).should().callConstructor(Socket.class, Proxy.class);

    private SocketRules() {}
}

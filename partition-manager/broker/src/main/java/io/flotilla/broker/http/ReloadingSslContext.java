package io.flotilla.broker.http;

import java.security.SecureRandom;
import java.util.function.Supplier;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLContextSpi;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLServerSocketFactory;
import javax.net.ssl.SSLSessionContext;
import javax.net.ssl.SSLSocketFactory;
import javax.net.ssl.TrustManager;

/** An SSL context that creates each engine from the current certificates. The JDK's server never replaces its context. */
final class ReloadingSslContext extends SSLContext {
    ReloadingSslContext(Supplier<SSLEngine> engines) {
        super(new Engines(engines), null, "TLS");
    }

    private static final class Engines extends SSLContextSpi {
        private final Supplier<SSLEngine> engines;

        Engines(Supplier<SSLEngine> engines) {
            this.engines = engines;
        }

        @Override
        protected SSLEngine engineCreateSSLEngine() {
            return engines.get();
        }

        @Override
        protected SSLEngine engineCreateSSLEngine(String host, int port) {
            return engines.get();
        }

        @Override
        protected void engineInit(KeyManager[] keys, TrustManager[] trust, SecureRandom random) {
            throw onlyEngines();
        }

        @Override
        protected SSLSocketFactory engineGetSocketFactory() {
            throw onlyEngines();
        }

        @Override
        protected SSLServerSocketFactory engineGetServerSocketFactory() {
            throw onlyEngines();
        }

        @Override
        protected SSLSessionContext engineGetServerSessionContext() {
            throw onlyEngines();
        }

        @Override
        protected SSLSessionContext engineGetClientSessionContext() {
            throw onlyEngines();
        }

        private static UnsupportedOperationException onlyEngines() {
            return new UnsupportedOperationException("this context only creates SSL engines");
        }
    }
}

package dev.longhaul.chaos.product.request;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Collection;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/** Whose word is taken for it that a node that speaks TLS is who it says. */
public final class Trust {
    private Trust() {
    }

    /**
     * What this machine's Java trusts, or in its place what is in the file.
     *
     * @param signers certificates in PEM
     * @throws IOException if it cannot be read
     * @throws GeneralSecurityException if it has no certificate
     */
    public static SSLContext of(Optional<Path> signers) throws IOException, GeneralSecurityException {
        if (signers.isEmpty()) {
            return of((KeyStore) null);
        }
        try (InputStream file = Files.newInputStream(signers.get())) {
            return of(CertificateFactory.getInstance("X.509").generateCertificates(file));
        }
    }

    /**
     * These alone.
     *
     * @throws GeneralSecurityException if there is none
     */
    static SSLContext of(Collection<? extends Certificate> signers) throws IOException, GeneralSecurityException {
        if (signers.isEmpty()) {
            throw new GeneralSecurityException("no certificate");
        }
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        for (Certificate one : signers) {
            store.setCertificateEntry("signer" + store.size(), one);
        }
        return of(store);
    }

    private static SSLContext of(KeyStore store) throws GeneralSecurityException {
        TrustManagerFactory managers = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        managers.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, managers.getTrustManagers(), null);
        return context;
    }
}

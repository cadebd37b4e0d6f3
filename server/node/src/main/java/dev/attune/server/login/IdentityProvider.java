package dev.attune.server.login;

import com.nimbusds.jose.jwk.JWKSet;
import com.nimbusds.jose.util.DefaultResourceRetriever;
import com.nimbusds.oauth2.sdk.AuthorizationCode;
import com.nimbusds.oauth2.sdk.AuthorizationCodeGrant;
import com.nimbusds.oauth2.sdk.ErrorObject;
import com.nimbusds.oauth2.sdk.ParseException;
import com.nimbusds.oauth2.sdk.ResponseType;
import com.nimbusds.oauth2.sdk.Scope;
import com.nimbusds.oauth2.sdk.TokenRequest;
import com.nimbusds.oauth2.sdk.TokenResponse;
import com.nimbusds.oauth2.sdk.auth.ClientAuthentication;
import com.nimbusds.oauth2.sdk.auth.ClientAuthenticationMethod;
import com.nimbusds.oauth2.sdk.auth.ClientSecretBasic;
import com.nimbusds.oauth2.sdk.auth.ClientSecretPost;
import com.nimbusds.oauth2.sdk.auth.Secret;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import com.nimbusds.oauth2.sdk.id.ClientID;
import com.nimbusds.oauth2.sdk.id.State;
import com.nimbusds.oauth2.sdk.pkce.CodeChallenge;
import com.nimbusds.oauth2.sdk.pkce.CodeChallengeMethod;
import com.nimbusds.oauth2.sdk.pkce.CodeVerifier;
import com.nimbusds.openid.connect.sdk.AuthenticationRequest;
import com.nimbusds.openid.connect.sdk.Nonce;
import com.nimbusds.openid.connect.sdk.OIDCTokenResponseParser;
import com.nimbusds.openid.connect.sdk.UserInfoRequest;
import com.nimbusds.openid.connect.sdk.UserInfoResponse;
import com.nimbusds.openid.connect.sdk.claims.UserInfo;
import com.nimbusds.openid.connect.sdk.op.OIDCProviderMetadata;
import com.nimbusds.openid.connect.sdk.token.OIDCTokens;
import dev.attune.api.access.LoginStart;
import dev.attune.model.AttuneException;
import dev.attune.model.ErrorCode;
import dev.attune.services.auth.LoginService;
import java.io.IOException;
import java.net.URI;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocketFactory;
import org.jspecify.annotations.Nullable;

/**
 * The client of an OpenID Connect provider, using the authorization code flow with PKCE. The client that starts a login
 * keeps the verifier, so nodes store nothing and any node can finish it. The provider is contacted only during a login,
 * so a node starts and serves without it.
 *
 * <p>Thread-safe; blocks.
 */
public final class IdentityProvider {
    private static final int TIMEOUT_MILLIS = 5_000;
    private static final int DOCUMENT_BYTES_MAX = 1 << 20;

    private final ProviderOptions options;
    private final @Nullable SSLSocketFactory sockets;
    private final LoginThreads threads = new LoginThreads();

    public IdentityProvider(ProviderOptions options) {
        this.options = options;
        this.sockets = options.trust().map(SSLContext::getSocketFactory).orElse(null);
    }

    /** Returns the name that is shown to users. */
    String name() {
        return options.issuer().getHost();
    }

    LoginStart begin(URI back) {
        return ask(provider -> {
            CodeVerifier verifier = new CodeVerifier();
            State state = new State();
            Scope scopes = Scope.parse("openid " + options.scopes());
            URI url = new AuthenticationRequest.Builder(
                            ResponseType.CODE, scopes, new ClientID(options.clientId()), back)
                    .endpointURI(provider.getAuthorizationEndpointURI())
                    .state(state)
                    .nonce(nonce(verifier))
                    .codeChallenge(verifier, CodeChallengeMethod.S256)
                    .build()
                    .toURI();
            return new LoginStart(url.toString(), state.getValue(), verifier.getValue());
        });
    }

    /** Derives the nonce from the verifier, so that a stolen code is useless even if the provider ignores PKCE. */
    private static Nonce nonce(CodeVerifier verifier) {
        return new Nonce(
                CodeChallenge.compute(CodeChallengeMethod.S256, verifier).getValue());
    }

    /** Redeems an authorization code, and returns the person who logged in. */
    LoginService.Person finish(URI back, String code, String verifier) {
        AuthorizationCodeGrant grant;
        try {
            grant = new AuthorizationCodeGrant(new AuthorizationCode(code), back, new CodeVerifier(verifier));
        } catch (IllegalArgumentException e) {
            throw new AttuneException(
                    ErrorCode.INVALID_ARGUMENT, "code, verifier: malformed (expected: as they were given)", e);
        }
        return ask(provider -> {
            OIDCTokens tokens = redeem(provider, grant);
            // The keys are read for each login, which is rare, so a key is valid exactly while the provider lists it.
            var idTokens = new IdTokenVerifier(
                    provider.getIssuer(),
                    new ClientID(options.clientId()),
                    JWKSet.parse(document(provider.getJWKSetURI())));
            Map<String, Object> claims = idTokens.verify(tokens.getIDToken(), nonce(grant.getCodeVerifier()));
            URI userInfo = provider.getUserInfoEndpointURI();
            if (userInfo == null || Claims.isComplete(claims, options)) return Claims.person(claims, options);
            return Claims.person(Claims.merge(claims, fetchUserInfo(userInfo, tokens)), options);
        });
    }

    private OIDCTokens redeem(OIDCProviderMetadata provider, AuthorizationCodeGrant grant)
            throws IOException, ParseException {
        URI endpoint = provider.getTokenEndpointURI();
        HTTPRequest request = options.clientSecret()
                .map(secret -> new TokenRequest.Builder(endpoint, authenticate(provider, new Secret(secret)), grant))
                .orElseGet(() -> new TokenRequest.Builder(endpoint, new ClientID(options.clientId()), grant))
                .build()
                .toHTTPRequest();
        TokenResponse response = OIDCTokenResponseParser.parse(send(request));
        if (!response.indicatesSuccess())
            throw new AttuneException(
                    ErrorCode.UNAUTHENTICATED,
                    "The provider refused the login: "
                            + describe(response.toErrorResponse().getErrorObject()));
        OIDCTokens tokens = response.toSuccessResponse().getTokens().toOIDCTokens();
        if (tokens.getIDToken() == null) throw new ParseException("it sent no ID token");
        return tokens;
    }

    /** Uses Basic authentication, the default of the standard, unless the provider lists only the form. */
    private ClientAuthentication authenticate(OIDCProviderMetadata provider, Secret secret) {
        List<ClientAuthenticationMethod> methods =
                Objects.requireNonNullElse(provider.getTokenEndpointAuthMethods(), List.of());
        ClientID client = new ClientID(options.clientId());
        return methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_POST)
                        && !methods.contains(ClientAuthenticationMethod.CLIENT_SECRET_BASIC)
                ? new ClientSecretPost(client, secret)
                : new ClientSecretBasic(client, secret);
    }

    private Map<String, Object> fetchUserInfo(URI endpoint, OIDCTokens tokens) throws IOException, ParseException {
        if (!ProviderOptions.isProtected(endpoint))
            throw new ParseException("its UserInfo endpoint " + endpoint + " is not https");
        UserInfoResponse response =
                UserInfoResponse.parse(send(new UserInfoRequest(endpoint, tokens.getAccessToken()).toHTTPRequest()));
        if (!response.indicatesSuccess())
            throw new ParseException(
                    "UserInfo failed: " + describe(response.toErrorResponse().getErrorObject()));
        UserInfo info = response.toSuccessResponse().getUserInfo();
        if (info == null) throw new ParseException("UserInfo is a JWT; configure the client for plain JSON");
        return info.toJSONObject();
    }

    private HTTPResponse send(HTTPRequest request) throws IOException {
        request.setConnectTimeout(TIMEOUT_MILLIS);
        request.setReadTimeout(TIMEOUT_MILLIS);
        request.setFollowRedirects(false);
        request.setSSLSocketFactory(sockets);
        return request.send();
    }

    private static String describe(ErrorObject error) {
        return Objects.toString(error.getCode(), "status " + error.getHTTPStatusCode()) + " "
                + Objects.toString(error.getDescription(), "");
    }

    private interface ProviderCall<T> {
        T ask(OIDCProviderMetadata provider) throws IOException, ParseException, java.text.ParseException;
    }

    private <T> T ask(ProviderCall<T> call) {
        return threads.call(() -> {
            try {
                return call.ask(discover());
            } catch (IOException | ParseException | java.text.ParseException e) {
                throw new AttuneException(
                        ErrorCode.FAILED_PRECONDITION,
                        "The identity provider " + options.issuer() + " cannot be used (" + e
                                + "). Tokens work without it.",
                        e);
            }
        });
    }

    private OIDCProviderMetadata discover() throws IOException, ParseException {
        String issuer = withoutSlash(options.issuer().toString());
        OIDCProviderMetadata provider =
                OIDCProviderMetadata.parse(document(URI.create(issuer + "/.well-known/openid-configuration")));
        if (!withoutSlash(provider.getIssuer().getValue()).equals(issuer))
            throw new ParseException("it calls itself " + provider.getIssuer() + "; give that as --oidc-issuer");
        for (URI each : Arrays.asList(
                provider.getAuthorizationEndpointURI(), provider.getTokenEndpointURI(), provider.getJWKSetURI()))
            if (each == null || !ProviderOptions.isProtected(each))
                throw new ParseException("it names the address " + each + ", which is not https");
        return provider;
    }

    private static String withoutSlash(String address) {
        return address.replaceFirst("/$", "");
    }

    private String document(URI address) throws IOException {
        return new DefaultResourceRetriever(TIMEOUT_MILLIS, TIMEOUT_MILLIS, DOCUMENT_BYTES_MAX, true, sockets)
                .retrieveResource(address.toURL())
                .getContent();
    }
}

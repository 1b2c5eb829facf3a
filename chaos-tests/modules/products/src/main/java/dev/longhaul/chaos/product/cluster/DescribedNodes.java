package dev.longhaul.chaos.product.cluster;

import dev.longhaul.chaos.client.Answer;
import dev.longhaul.chaos.client.Login;
import dev.longhaul.chaos.client.Transport;
import dev.longhaul.chaos.client.Transport.Call;
import dev.longhaul.chaos.client.Wires;
import dev.longhaul.chaos.client.probe.DeclaredKeys;
import dev.longhaul.chaos.cluster.ClusterFailure;
import dev.longhaul.chaos.cluster.DataStore;
import dev.longhaul.chaos.cluster.Deployment;
import dev.longhaul.chaos.cluster.Ground;
import dev.longhaul.chaos.cluster.RunNotes;
import dev.longhaul.chaos.cluster.StoredSecret;
import dev.longhaul.chaos.cluster.Withdrawable;
import dev.longhaul.chaos.product.descriptor.Ask.HttpAsked;
import dev.longhaul.chaos.product.descriptor.Operation;
import dev.longhaul.chaos.product.descriptor.SetUpStep;
import dev.longhaul.chaos.product.descriptor.SystemDescriptor;
import dev.longhaul.chaos.product.descriptor.Template;
import dev.longhaul.chaos.product.log.HttpAnswer;
import dev.longhaul.chaos.product.log.Leaderships;
import dev.longhaul.chaos.product.request.ClusterNames;
import dev.longhaul.chaos.product.request.Connector;
import dev.longhaul.chaos.product.request.Connectors;
import dev.longhaul.chaos.product.request.Contact;
import dev.longhaul.chaos.product.request.Dialect;
import dev.longhaul.chaos.product.request.RememberedValues;
import dev.longhaul.chaos.simulator.Observer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/**
 * The part of a deployment that sends requests to the nodes, as the system's descriptor defines them. It serves the
 * clusters that Longhaul starts ({@link DescribedDeployment}) and existing clusters ({@link InstalledNodes}).
 */
public abstract class DescribedNodes implements Deployment {
    final SystemDescriptor system;
    final ClusterNames names;
    final Ground ground;
    public final List<InetSocketAddress> nodes;
    final Connector connector;
    public final ClusterSetUp setUp;
    volatile Optional<Observer> observer = Optional.empty();
    final DescribedStore store;
    final Optional<DescribedToken> token;
    final Logins logins = new Logins();
    private final ApplicationSetup application = new ApplicationSetup(this);
    private final RememberedValues remembered = new RememberedValues();
    private final Leaderships leaderships = new Leaderships();
    private final Optional<DeclaredKeys> keys;
    private ClientLogin login;
    private volatile Optional<RunNotes> notes = Optional.empty();

    /** @param trust verifies the nodes' certificates; if empty, requests do not use TLS */
    DescribedNodes(ClusterNames names, Optional<SSLContext> trust) {
        this.names = names;
        system = names.system();
        ground = names.ground();
        nodes = IntStream.range(0, ground.size())
                .mapToObj(node -> ground.reached(node, system.nodes().clientPort())).toList();
        connector = new Connectors(new Contact(system, nodes, names::secrets, trust, () -> names.lists(0),
                Optional.of(ground)));
        setUp = new ClusterSetUp(system, names, nodes, connector);
        store = new DescribedStore(this);
        token = system.tokens().map(tokens -> new DescribedToken(tokens, this));
        keys = system.procedures().clients().declaration().map(declaration -> KeyDeclarer.of(declaration, this));
    }

    /** Returns the watch of a node's latest process, or nothing if Longhaul did not start the node. */
    abstract Optional<DescribedWatch> life(int node);

    /** Nobody else uses the roles of Longhaul's own cluster, so its probes need not wait for each other. */
    boolean allowsLoginProbe() {
        return true;
    }

    @Override
    public void begin(RunNotes given) {
        notes = Optional.of(given);
        connector.begin(given);
    }

    @Override
    public void reportTo(Observer given) {
        observer = Optional.of(given);
        names.serverValues().onFailure(given::failed);
    }

    /** A restarted node that needs a request, such as an unseal, would need an operator in production. */
    void recordRestartStep(SetUpStep step, String target, long begun) {
        if (!step.onlyWaits()) {
            String what = step.ask().path().text().contains("unseal")
                    ? "unseal "
                    : "repeat setup step " + (system.setUp().indexOf(step) + 1) + " on ";
            observer.ifPresent(
                    told -> told.manualStep(what + target + " after its restart", System.nanoTime() - begun));
        }
    }

    SystemDescriptor system() {
        return system;
    }

    Leaderships leaderships() {
        return leaderships;
    }

    @Override
    public boolean becomesUsable() {
        return RequestSession.current().map(session -> session.start(Deployment.super::becomesUsable))
                .orElseGet(Deployment.super::becomesUsable);
    }

    /** Sends one of the setup steps. */
    void repeat(SetUpStep step) throws InterruptedException {
        setUp.ask(step, "setup failed at " + system.spots().at("setup[" + (step.indexIn(system.setUp()) + 1) + "]"),
                () -> true);
    }

    /** Runs the setup and checks the requests, on the nodes that another deployment has started. */
    void tryRequests(SystemDescriptor running) throws InterruptedException {
        for (SetUpStep step : system.setUp()) {
            repeat(step);
        }
        checkRequests();
    }

    void checkRequests() throws InterruptedException {
        new DescriptorProof(this, nodes.size()).requests();
    }

    @Override
    public void rehearse() {
        new DescriptorProof(this, nodes.size()).first();
    }

    @Override
    public void compareLeaders() {
        new DescriptorProof(this, nodes.size()).afterFault();
    }

    @Override
    public boolean answers(int node, Duration patience) {
        try {
            send(node, names.request(system.ready().ask(), names.of(node)), patience);
            return true;
        } catch (IOException silent) {
            return false;
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    @Override
    public Optional<Answer> status(int node, Duration patience) throws InterruptedException {
        return call(node, new Call.Status(), patience);
    }

    @Override
    public Optional<DataStore> store() {
        return Optional.of(store);
    }

    @Override
    public List<Withdrawable> withdrawables() {
        List<Withdrawable> things = new ArrayList<>();
        token.ifPresent(things::add);
        things.add(new StoredSecret(this::put, this::get, false));
        if (system.operations().containsKey(Operation.Kind.STALE_GET)) {
            things.add(new StoredSecret(this::put, this::get, true));
        }
        return things;
    }

    private boolean put(int node, String key, String value, Duration timeout) throws InterruptedException {
        return call(node, new Call.Put(key, value, timeout.toNanos()), timeout)
                .filter(answer -> answer.kind() == Answer.Kind.DONE).isPresent();
    }

    private String get(int node, String key, boolean local, Duration timeout) throws InterruptedException {
        return call(node, new Call.Get(key, local, timeout.toNanos()), timeout).map(Answer::body).orElse("");
    }

    /** Sends a client's call directly to a node. The result is empty if the node does not respond. */
    Optional<Answer> call(int node, Call call, Duration timeout) throws InterruptedException {
        try {
            return Optional.of(new DirectCall(this, node, call, timeout).send().said());
        } catch (IOException silent) {
            return Optional.empty();
        }
    }

    /** Sends a request directly to a node, without the emulated latency. */
    public HttpAnswer send(int node, HttpAsked asked, Duration timeout) throws IOException, InterruptedException {
        return connector.ask(nodes.get(node), asked, timeout);
    }

    /** Returns the ID of the node that a text names, or -1 if the text names none. */
    int named(String text) {
        if (text.startsWith(Connector.NUMBER)) {
            return IntStream.range(0, nodes.size()).filter(node -> text.equals(Connector.NUMBER + node)).findFirst()
                    .orElse(-1);
        }
        return names.named(text);
    }

    @Override
    public String shown(String printed) {
        return names.withoutSecrets(printed);
    }

    @Override
    public Map<String, String> secrets() {
        return names.secrets().entrySet().stream().filter(secret -> secret.getKey().startsWith(Template.SECRET))
                .collect(Collectors.toMap(secret -> secret.getKey().substring(Template.SECRET.length()),
                        Map.Entry::getValue));
    }

    /** Formats a request for an error message, without secrets. */
    String shown(HttpAsked asked) {
        return shown(asked.toString());
    }

    public Dialect dialect() {
        return new Dialect(system.operations(), application.variables(), this::named, Optional.of(application),
                remembered);
    }

    @Override
    public void prepare(List<String> operations, long rateCap) throws InterruptedException {
        application.prepare(operations, rateCap);
    }

    @Override
    public OptionalLong stay() {
        return system.stay();
    }

    /** A node may have to wait for another process, such as a remote database. */
    @Override
    public boolean answersLate() {
        return true;
    }

    @Override
    public boolean takesDetours() {
        return system.takesDetours();
    }

    @Override
    public boolean canDelete() {
        return system.operations().containsKey(Operation.Kind.DELETE);
    }

    @Override
    public boolean readsLocally() {
        return system.readsLocally();
    }

    @Override
    public Transport.Maker clients(Wires wires) {
        Transport.Maker transports = connector.clients(wires, dialect());
        return keys.map(declared -> declared.over(transports)).orElse(transports);
    }

    @Override
    public Optional<DeclaredKeys> declaredKeys() {
        return keys;
    }

    /** Returns a request with a declared key, if the system needs one. This may send a declaration. */
    Call declared(Call call) {
        if (call instanceof Call.Write) {
            keys.ifPresent(declared -> declared.reserve(1));
        }
        return keys.map(declared -> declared.apply(call)).orElse(call);
    }

    @Override
    public synchronized Optional<Login> login() {
        List<List<SetUpStep>> steps = SetUpStep.logins(system.setUp());
        if (login == null && !steps.isEmpty() && ClientLogin.hasCredentials(this, steps)) {
            login = ClusterFailure.whileDoing("checking the login", () -> new ClientLogin(this, steps));
        }
        return Optional.ofNullable(login);
    }

    @Override
    public void prepareLogin(boolean required) {
        ClusterFailure.whileDoing("setting up the login", () -> application.prepareLogin(required));
    }

    @Override
    public boolean logsIn() {
        return application.logsIn();
    }

    /** Returns the nodes to which the first client region connects. */
    List<Integer> clientEndpoints() {
        List<Integer> all = IntStream.range(0, nodes.size()).boxed().toList();
        return endpoints(0, all).orElse(all);
    }

    /** Returns where a login can be sent at this moment. */
    List<ClientLogin.Recipient> recipients(SetUpStep step) {
        return IntStream.range(0, nodes.size()).mapToObj(node -> new ClientLogin.Recipient(names.label(node), node,
                names.of(node), (asked, within) -> send(node, asked, within))).toList();
    }

    @Override
    public void end() {
        logins.end();
        application.cleanUp().ifPresent(problem -> {
            System.err.println("Warning: " + problem);
            notes.ifPresent(kept -> kept.tell("cleanup", system.name(), problem));
        });
        connector.close();
        notes.ifPresent(kept -> kept.redactPrinted(names.redaction()::apply));
    }
}

# Every target is one line of Maven or a script; CONTRIBUTING.md says when to use which.
.PHONY: help build install test lint test-nodes test-system long coverage compile jars simulate oracle streams-oracle multi-node faults operator starve soak week twin connect-twin flow-twin fuzz scale bench fixtures format run dist outdated
.NOTPARALLEL:

# Follows `compile`. Maven would otherwise take each newly packed jar for a change, and compile its users again.
VERIFY = mvn -B -Dquick -Dmaven.compiler.useIncrementalCompilation=false verify
# Chosen tests, which run as long as their caller asks.
SOME = mvn -B -Dquick verify -am -Dsurefire.failIfNoSpecifiedTests=false -Dtest.timeout=7d -DexcludedGroups=none
PROCESSES = $(SOME) -pl multi-node-tests -Dtest=NoUnitTests
# Runs the classes of the target that PART and CLASSES choose.
PLANNED = mkdir -p target && .ci/select $@ '$(PART)' '$(CLASSES)' >target/plan && .ci/test-system target/plan
TARGETS = */target */*/target

help:            ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /\1\t/p' Makefile

build:           ## the runnable jar and its class archive, without tests
	mvn -B -q -Dquick -DskipTests package && OTTLA_ARCHIVE=now ./ottla --version

install:         ## testkit, serdes and streams into the local Maven repository, for other projects
	mvn -B -q -Dquick -Dmaven.test.skip=true install -pl libraries/testkit,libraries/serdes,streams -am

test: compile    ## the modules, a tour of the built jar and a failover; needs only a JDK and Maven
	rm -rf target/test-reports/test && $(VERIFY) -T2 -Pfast

lint:            ## format, compiler warnings, Error Prone and NullAway; compiles everything anew
	rm -rf $(TARGETS:=/classes) $(TARGETS:=/test-classes) && MAVEN_OPTS="$$MAVEN_OPTS -XX:TieredStopAtLevel=4" mvn -B -q -T2 test-compile

test-nodes: compile ## the tests with nodes inside the JVM; needs only a JDK and Maven; PART=tier or CLASSES=Name for some
	$(PLANNED)

test-system: jars ## those, and more seeds, large tests, faults, other clients, earlier releases, the distribution and the browser; PART, CLASSES
	$(PLANNED)

long: jars       ## every test in its long form, and those tagged "long"; PART, CLASSES
	$(if $(PART)$(CLASSES),$(PLANNED),$(VERIFY) -Dottla.long=true)

coverage:        ## the branches that tests take, in storage or MODULES=a,b; fails if the recovery plan has one that none takes
	rm -f $(TARGETS:=/jacoco.exec) && mvn -B -q -Dquick -Pcoverage test -am -pl $(or $(MODULES),storage) && find . -path "*/target/site/jacoco/index.html"

compile:
	mvn -B -q -T2 -Dquick test-compile

jars: compile
	$(VERIFY) -q -T2 -DskipTests

simulate:        ## the simulations alone, with SEEDS=n seeds each
	$(SOME) -pl actors,coordinators,tier,connect,streams,server -Dtest='*Simulation' $(if $(SEEDS),-Dottla.seeds=$(SEEDS))

oracle:          ## Streams against the published Kafka Streams jars, SEEDS=n generated topologies from seed FIRST=n
	$(SOME) -pl streams -Dtest=OracleTest -Dtest.jit= -Dottla.seeds=$(or $(SEEDS),20000) -Dottla.firstSeed=$(or $(FIRST),0)

streams-oracle:  ## the same on brokers, through restarts, pauses, kills and swaps: SEEDS=n from FIRST=n; SELF=true disturbs Kafka's library
	$(PROCESSES) -Dit.test=StreamsOracleIT -Dottla.seeds=$(or $(SEEDS),200) -Dottla.firstSeed=$(or $(FIRST),0) -Dottla.oracle.self=$(or $(SELF),false)

multi-node:      ## the process tests of `make long`, IT=Name for some of them, ROUNDS=n for more rounds
	$(PROCESSES) -Dottla.long=true $(if $(IT),-Dit.test='$(IT)') $(if $(ROUNDS),-Dottla.crash.rounds=$(ROUNDS))

faults:          ## seeded faults of processes, networks and disks under load: ROUNDS=n, SEED=n, NODES=5, ACTS=pause,move-all, LOADS=queue, SECURED=true, MIXED=true, CORES=32
	$(if $(CORES),OTTLA_NODE_OPTS=-XX:ActiveProcessorCount=$(CORES)) $(PROCESSES) -Dit.test=FaultRunIT -Dottla.long=$(or $(LONG),true) -Dottla.secured=$(or $(SECURED),false) $(if $(ROUNDS),-Dottla.crash.rounds=$(ROUNDS)) \
	  $(if $(SEED),-Dottla.seed=$(SEED)) $(if $(NODES),-Dottla.nodes=$(NODES)) $(if $(ACTS),-Dottla.acts=$(ACTS)) $(if $(LOADS),-Dottla.loads=$(LOADS)) \
	  $(if $(MIXED),-Dottla.mixed=$(MIXED)) $(if $(EASED),-Dottla.eased=$(EASED))

operator: faults

starve:          ## MINUTES=n of three nodes beside 15 CPU hogs a core: only the controller's node may restart
	$(PROCESSES) -Dottla.long=true -Dit.test=StarvedIT -Dottla.starve.seconds=$$((60 * $(or $(MINUTES),10)))

soak:            ## MINUTES=n of faults, compaction and retention under load: histories are checked, memory and open files must stay flat
	$(PROCESSES) -Dit.test=SoakIT -Dottla.soak.minutes=$(or $(MINUTES),5)

week:            ## MINUTES=n (60) of users, topics, groups, producers and connectors that come and go: nothing may grow
	$(PROCESSES) -Dottla.long=true -Dit.test=WeekIT -Dottla.week.minutes=$(or $(MINUTES),60)

twin:            ## MINUTES=n of generated requests to Ottla and Apache Kafka 4.4.0, from SEED=n on; every response is compared
	$(PROCESSES) -Dit.test=TwinIT -Dottla.twin.minutes=$(or $(MINUTES),5) $(if $(SEED),-Dottla.seed=$(SEED))

flow-twin:       ## MINUTES=n of a flow beside MirrorMaker 2 through faults and take-overs, one round for each seed from SEED=n on
	$(PROCESSES) -Dit.test=FlowTwinIT -Dottla.twin.minutes=$(or $(MINUTES),5) $(if $(SEED),-Dottla.seed=$(SEED))

connect-twin:    ## MINUTES=n of a scripted plugin in Kafka Connect's worker and in Ottla's, from SEED=n on; losses and duplicates are compared
	$(PROCESSES) -Dit.test=ConnectTwinIT -Dottla.twin.minutes=$(or $(MINUTES),5) $(if $(SEED),-Dottla.seed=$(SEED))

fuzz:            ## each parser under Jazzer for SECONDS=n, or only TARGET=name; fails after a finding
	mvn -B -q -Dquick -Pjazzer test-compile -pl checks/fuzz -am && checks/fuzz/run $(or $(SECONDS),300) $(TARGET)

scale: build     ## ten thousand partitions and five thousand connections on one node; prints the times
	benchmarks/run scale

bench: build     ## Ottla beside Apache Kafka, cold and warm; fails if a ratio is a fifth worse than published
	benchmarks/run start throughput --check

fixtures:        ## write the fixtures of RELEASE=0.3.0 anew, by building and running that release
	multi-node-tests/fixtures/renew.sh $(RELEASE)

format:          ## bring all sources into the one format
	mvn -B -q spotless:apply

run:             ## a node for development; Ctrl-C ends it
	./ottla dev

dist:            ## a folder, archives and a Debian package in target/
	mvn -B -q -Dquick -Dmaven.test.skip=true package -pl server -am && packaging/dist.sh

outdated:        ## the libraries and plugins that have a newer stable version; a pom says why one of them stays
	packaging/outdated.sh

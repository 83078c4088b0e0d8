# Every target is one line of Maven or a script; CONTRIBUTING.md says when to use which.
.PHONY: help build install test long simulate oracle multi-node soak scale bench format run dist

help:            ## list the targets
	@sed -n 's/^\([a-z-]*\):.*## /\1\t/p' Makefile

build:           ## the runnable jar and its class archive, without tests
	mvn -B -q -Dquick -DskipTests package && OTTLA_ARCHIVE=now ./ottla --version

install:         ## testkit, serdes and streams into the local Maven repository, for other projects
	mvn -B -q -Dquick -Dmaven.test.skip=true install -pl testkit,serdes,streams -am

test:            ## what CI runs: unit, property, simulation and client tests
	mvn -B verify

long:            ## the tests that are too slow for CI, in all modules
	mvn -B verify -Dgroups=long -DexcludedGroups=none

simulate:        ## the simulations alone, with SEEDS=n seeds each
	mvn -B verify -pl actors -am -Dtest='*Simulation' -Dsurefire.failIfNoSpecifiedTests=false $(if $(SEEDS),-Dottla.seeds=$(SEEDS))

oracle:          ## Streams against the published Kafka Streams jars, SEEDS=n generated topologies from seed FIRST=n
	mvn -B -Dquick verify -pl streams -am -Dtest=OracleTest -Dsurefire.failIfNoSpecifiedTests=false -Dtest.jit= -Dottla.seeds=$(or $(SEEDS),20000) -Dottla.firstSeed=$(or $(FIRST),0)

multi-node:      ## real clients and real faults against processes of the built jar, IT=Name for some of them, ROUNDS=n for long ones
	mvn -B verify -pl multi-node-tests -am -Dtest='NoUnitTests' -Dsurefire.failIfNoSpecifiedTests=false -DexcludedGroups=none -Dottla.long=true $(if $(IT),-Dit.test='$(IT)') $(if $(ROUNDS),-Dottla.crash.rounds=$(ROUNDS))

soak:            ## MINUTES=n of faults, compaction and retention under load: histories are checked, memory and open files must stay flat
	mvn -B verify -pl multi-node-tests -am -Dtest='NoUnitTests' -Dsurefire.failIfNoSpecifiedTests=false -Dit.test=SoakIT -Dottla.soak.minutes=$(or $(MINUTES),5)

scale: build     ## ten thousand partitions and five thousand connections on one node; figures go to SCALE_HOME
	benchmarks/scale.sh

bench: build     ## Ottla beside Apache Kafka, cold, warm and replicated; fails if a ratio is a fifth worse than published
	benchmarks/compare.sh --parts cold,warm,warm3 --check

format:          ## bring all sources into the one format
	mvn -B -q spotless:apply

run:             ## a node for development; Ctrl-C ends it
	./ottla dev

dist:            ## a folder, archives and a Debian package in target/
	mvn -B -q -Dquick -Dmaven.test.skip=true package -pl server -am && packaging/dist.sh

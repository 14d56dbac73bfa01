"""Of several markers, the nearest wins."""


def test_a_subclass_beats_its_base_and_a_parameter_its_function(passes):
    passes("""
        import pytest
        mark = pytest.mark.scheduler0_mock

        @mark(profile="documented", now="2030-01-01")
        class TestBase:
            profile = "documented"

            def test_profile(self, scheduler0_mock):
                assert (scheduler0_mock.settings()["profile"], scheduler0_mock.now.year) == (self.profile, 2030)

        @mark(profile="server")
        class TestSubclass(TestBase):
            profile = "server"

        class TestUnmarked(TestSubclass):
            pass

        @mark(now="2029-01-01")
        @mark(now="2030-01-01")
        @pytest.mark.parametrize("year", [2030, pytest.param(2031, marks=mark(now="2031-01-01"))])
        def test_now(scheduler0_mock, year):
            assert scheduler0_mock.now.year == year
    """, count=5)


def test_only_the_functions_own_parameter_beats_its_marker(passes):
    passes("""
        import pytest
        mark = pytest.mark.scheduler0_mock
        SERVER = mark(profile="server", faults="task-fails")
        OWN = mark(profile="documented", faults="no-leader")
        pytestmark = mark(profile="documented", accept_difference="unused")

        def check(world, profile):
            fault = "task-fails" if profile == "server" else "no-leader"
            assert (world.settings()["profile"], [each.name for each in world.faults()]) == (profile, [fault])

        def rows():
            yield "documented"
            yield pytest.param("server", marks=mark(profile="server", faults="task-fails"))

        def pytest_generate_tests(metafunc):
            if "hooked" in metafunc.fixturenames:
                metafunc.parametrize("hooked", [pytest.param(1, marks=SERVER)])

        @OWN
        def test_hook(scheduler0_mock, hooked):
            check(scheduler0_mock, "documented")

        @mark(profile="documented")
        class Cases:
            @OWN
            def test_marked(self, scheduler0_mock, outer):
                check(scheduler0_mock, "documented")

            def test_unmarked(self, scheduler0_mock, outer):
                check(scheduler0_mock, "server")

            @OWN
            @pytest.mark.parametrize(
                argnames="profile, _", argvalues=[("documented", 1), pytest.param("server", 1, marks=SERVER)])
            def test_shared_marker(self, scheduler0_mock, outer, profile, _):
                check(scheduler0_mock, profile)

        @pytest.mark.parametrize("outer", [pytest.param(1, marks=SERVER)])
        class TestOfClass(Cases):
            pass

        class TestOfFixture(Cases):
            @pytest.fixture(autouse=True, params=[pytest.param(1, marks=SERVER)])
            def outer(self):
                pass

            @OWN
            @pytest.mark.parametrize("profile", rows())
            def test_generator(self, scheduler0_mock, profile):
                check(scheduler0_mock, profile)
    """, count=11)


def test_a_parameter_keeps_its_marker_when_a_plugin_replaces_its_value(passes):
    passes("""
        import pytest
        mark = pytest.mark.scheduler0_mock
        SERVER = mark(profile="server")

        @pytest.fixture(autouse=True)
        def resolve_lazy_values(request):
            values = request.node.callspec.params
            values.update({name: value() for name, value in values.items() if callable(value)})

        @pytest.fixture(params=[1, pytest.param(2, marks=SERVER)])
        def outer():
            pass

        @mark(profile="documented")
        @pytest.mark.parametrize(
            "profile, _", [(lambda: "documented", 1), pytest.param(lambda: "server", 1, marks=SERVER)])
        def test_lazy(scheduler0_mock, outer, profile, _):
            assert scheduler0_mock.settings()["profile"] == profile
    """, count=4)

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

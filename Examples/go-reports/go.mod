module reports

go 1.19

require scheduler0mock v0.0.0

replace scheduler0mock => ../../go

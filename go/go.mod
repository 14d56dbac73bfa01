module scheduler0mock

go 1.19
